// Prepares the test program for a plain `swift test`. Swift Testing has no hook that runs before or after all tests.
#define _POSIX_C_SOURCE 200809L

#include <stdbool.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

static void name_what_was_left_out(void) {
    fputs("\nNot run: the tests of whole clusters (Tests/ClusterTests/Transcripts), and those skipped above because they\n"
          "change the machine or need other programs. `make test` runs them in namespaces of their own, and\n"
          "`make test-long` adds those that take minutes.\n",
          stderr);
}

static bool has(char **arguments, const char *word) {
    while (*arguments && strcmp(*arguments, word) != 0) arguments++;
    return *arguments;
}

// glibc gives constructors the arguments of `main`.
__attribute__((constructor)) static void prepare(int count, char **arguments) {
    // Tests/run.py and make set this variable, since they choose the tests themselves.
    if (getenv("MARTLET_TEST_HARNESS") || !has(arguments, "swift-testing") || has(arguments, "list")) return;
    // Some tests count what their process holds, and thousands at once would run into each other's time limits.
    setenv("SWT_EXPERIMENTAL_MAXIMUM_PARALLELIZATION_WIDTH", "1", false);
    atexit(name_what_was_left_out);
}
