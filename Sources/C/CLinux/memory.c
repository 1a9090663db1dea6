#include "martlet_memory.h"

#include <malloc.h>

int64_t martlet_heap_used(void) {
    struct mallinfo2 heap = mallinfo2();
    return (int64_t)(heap.uordblks + heap.hblkhd);
}

void martlet_limit_heap(int32_t arenas, int32_t bytes) {
    mallopt(M_ARENA_MAX, arenas);
    mallopt(M_MMAP_THRESHOLD, bytes);
    mallopt(M_TRIM_THRESHOLD, bytes);
}

void martlet_trim_heap(void) { malloc_trim(0); }
