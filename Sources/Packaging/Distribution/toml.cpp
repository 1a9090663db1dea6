// Debian has toml++ only as a shared library, but its headers have the code, too.
#define TOML_HEADER_ONLY 0
#define TOML_IMPLEMENTATION
#include <toml++/toml.h>
