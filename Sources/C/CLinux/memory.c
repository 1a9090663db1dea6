#include "martlet_memory.h"

#include <malloc.h>

int64_t martlet_heap_used(void) {
    struct mallinfo2 heap = mallinfo2();
    return (int64_t)(heap.uordblks + heap.hblkhd);
}

void martlet_trim_heap(void) { malloc_trim(0); }
