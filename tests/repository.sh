# SPDX-License-Identifier: GPL-3.0-or-later
# shellcheck shell=sh
# Sourced by tests that run restic often. A key that "restic init" makes costs half a second at each use, on purpose. This
# one was made with scrypt's smallest parameters.

quick_repository() { # FOLDER: an empty repository with the password 'pass word;#'
	mkdir -p "$1/keys" "$1/data" "$1/index" "$1/locks" "$1/snapshots"
	echo 'uj7aznpjC6vPRudJaX0NTHQpB7G/BSQtf9vRu3u04neR+XQ8o65EFOv7uMt50b0+LzrrYokyOCLK486Y+TTONF9INz5BDOuBd6q57nUkWlnqYqKwsorUrHyBXLlmwp8A+tp7SjdVFdaie3m0gds3aJEIx8ie/eb8s2GN8XjaSrCMiPW3gw44Uz1OpkfqwIsh6q5cgLlwcv/PFUY=' | base64 -d >"$1/config"
	echo '{"kdf":"scrypt","N":2,"r":1,"p":1,"salt":"hkypchgL7ZAEeWaW9wwiWUh8bf6ivazMHQDR5FciaGH6vt8e4MgHVYDGaKF8le3IFokuo9br7Pw3zhwvWNG4Vg==","data":"tJKn6hgkW2rOBj402yRQRTWmkwPGdRw4/gDcUCBMF1ZTERh9KbXt9BBZN6UeboyaZsEcuWHI0ER/iyX2El62N26xpngX7Hsb2fvCbL+GKXPyz9yg5OyQrO5rkviCgzzLToVMl3scm3cz2o/xVnjIbrpDhZ1dbz6Cubuu9W5mn6/riUGTNDAFixX7b7/jGnWVOmGxenm2w7dIPu0LTlC+tw=="}' >"$1/keys/587b0f9e5146011cf3174b2375e4ec0c28cf0b39533e56f276389b19529e578e"
}
