#pragma once
#include <stdint.h>

/* Bytes of the heap that are in use: allocated, and not freed. */
int64_t martlet_heap_used(void);

/* mallopt(3): sets the number of arenas, and the size from which a freed block or an arena's free end is unmapped. */
void martlet_limit_heap(int32_t arenas, int32_t bytes);

/* malloc_trim(3): gives whole free pages back to the kernel, wherever in the heap they lie. */
void martlet_trim_heap(void);
