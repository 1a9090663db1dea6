#include "martlet_commit.h"

// The Makefile writes this header. Only the program depends on this target, so a new commit compiles no library.
#if __has_include(<martlet_build.h>)
#include <martlet_build.h>
#else
#define MARTLET_COMMIT "unknown"
#endif

const char *martlet_commit(void) { return MARTLET_COMMIT; }

// Sources/Packaging/Distribution/static.c replaces this.
__attribute__((weak)) int martlet_is_released(void) { return 0; }
