# SPDX-License-Identifier: GPL-3.0-or-later
# Fuzzing, by clang's libFuzzer: tests/fuzz/run.sh runs this with B=build/fuzz and the flags it takes.

$(B)/fuzz_%: tests/fuzz/fuzz_%.c $(B)/libringlet.a
	$(CC) $(CPPFLAGS) $(CFLAGS) $(LDFLAGS) -fsanitize=fuzzer -MMD -MP -o $@ $< $(filter %.o,$^) $(B)/libringlet.a \
		$(LIBS_BASE) $(LIBS_XML) -larchive -lblkid -lz

# Readers that are not in the library.
$(B)/fuzz_guest: $(patsubst %,$(B)/tools/ringctl/guest/guest_%.o,read rewrite)
$(B)/fuzz_import $(B)/fuzz_archive: $(patsubst %.c,$(B)/%.o,$(wildcard tools/ringctl/import/*.c))
$(B)/fuzz_medium: $(B)/tools/ringlet/media/node_cpio.o
$(B)/fuzz_secrets: $(B)/tools/ringlet/media/secrets_text.o $(B)/tools/ringlet/media/secrets_typed.o
$(B)/fuzz_sheet: $(patsubst %.c,$(B)/%.o,$(wildcard tools/ringlet/sizing/*.c))
$(B)/fuzz_watch: $(patsubst %,$(B)/tools/ringlet/progress/%.o,watch_state demo_state demo_view)

$(B)/seeds_%: tests/fuzz/seeds_%.c $(B)/libringlet.a
	$(CC) $(CPPFLAGS) $(CFLAGS) $(LDFLAGS) -MMD -MP -o $@ $< $(B)/libringlet.a $(LIBS_BASE) -lm

-include $(wildcard $(B)/fuzz_*.d $(B)/seeds_*.d)
