#pragma once
#include <stdint.h>

/* Bytes of the heap that are in use: allocated, and not freed. */
int64_t martlet_heap_used(void);

/* malloc_trim(3): gives whole free pages back to the kernel, wherever in the heap they lie. */
void martlet_trim_heap(void);
