#pragma once
#include <stdbool.h>
#include <stddef.h>

#ifdef __cplusplus
extern "C" {
#endif

/* Converts a TOML document to JSON, with the keys of each table in the order of the text; dates, times and floats
 * become null. Returns the JSON or, with *is_valid false, the error; NULL without memory. The caller frees it. */
char *martlet_toml_to_json(const char *text, size_t length, bool *is_valid);

#ifdef __cplusplus
}
#endif
