#!/bin/sh
# SPDX-License-Identifier: GPL-3.0-or-later
# The model of claims (tests/unit/test_fence_model.c) with two faults, in every order: some five million worlds.
make --no-print-directory -s build/unit/test_fence_model &&
	RINGLET_FAULTS=2 build/unit/test_fence_model
