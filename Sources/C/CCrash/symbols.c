#define _GNU_SOURCE
#include "CCrash.h"

#include <dlfcn.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

/* libbacktrace comes with GCC's runtime library, which every Swift toolchain for Linux needs. Its header is in GCC's
 * private directory, where Clang does not look. */
struct backtrace_state;
typedef void (*on_error)(void *data, const char *message, int number);
typedef void (*on_symbol)(void *data, uintptr_t address, const char *name, uintptr_t start, uintptr_t size);
typedef int (*on_position)(void *data, uintptr_t address, const char *file, int line, const char *function);
struct backtrace_state *backtrace_create_state(const char *program, int is_threaded, on_error, void *data);
int backtrace_syminfo(struct backtrace_state *, uintptr_t address, on_symbol, on_error, void *data);
int backtrace_pcinfo(struct backtrace_state *, uintptr_t address, on_position, on_error, void *data);

/* The Swift runtime's demangler. Without a buffer it allocates the result; null if the name is not Swift's. */
char *swift_demangle(const char *name, size_t length, char *buffer, size_t *size, uint32_t flags);

static void ignore(void *data, const char *message, int number) { (void)data, (void)message, (void)number; }

static void write_name(FILE *text, const char *name) {
    char *demangled = swift_demangle(name, strlen(name), NULL, NULL, 0);
    fputs(demangled ? demangled : name, text);
    free(demangled);
}

static void write_symbol(void *text, uintptr_t address, const char *name, uintptr_t start, uintptr_t size) {
    (void)size;
    if (!name) return;
    write_name(text, name);
    fprintf(text, " + %lu ", (unsigned long)(address - start));
}

/* Called for each function that was inlined at the address, the innermost first. */
static int write_position(void *text, uintptr_t address, const char *file, int line, const char *function) {
    (void)address;
    if (!file || (line == 0 && !function)) return 0;
    fprintf(text, "\n      %s:%d ", file, line);
    if (function) write_name(text, function);
    return 0;
}

char *martlet_describe_address(uintptr_t address) {
    static struct backtrace_state *state;
    /* By this path the program can be read even after an upgrade has replaced its file. */
    if (!state) state = backtrace_create_state("/proc/self/exe", 0, ignore, NULL);
    char *result = NULL;
    size_t size = 0;
    FILE *text = open_memstream(&result, &size);
    if (!text) return NULL;
    if (state) backtrace_syminfo(state, address, write_symbol, ignore, text);
    /* The offset in the file is what addr2line needs, with a build that has line tables. */
    Dl_info file;
    if (dladdr((void *)address, &file) && file.dli_fname) {
        fprintf(text, "(%s+%#lx)", file.dli_fname, (unsigned long)(address - (uintptr_t)file.dli_fbase));
    } else {
        fprintf(text, "(%#lx)", (unsigned long)address);
    }
    if (state) backtrace_pcinfo(state, address, write_position, ignore, text);
    fclose(text);
    return result;
}
