#define _GNU_SOURCE
#include "martlet_mapping.h"

#include <errno.h>
#include <fcntl.h>
#include <pthread.h>
#include <signal.h>
#include <stdatomic.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <unistd.h>

enum { MAPPINGS_MAX = 256 };

struct mapping {
    _Atomic uintptr_t start; /* 0: free; 1: being filled in */
    uintptr_t end;
    int file;
    _Atomic unsigned faults;  /* pages that were replaced */
    _Atomic unsigned renewed; /* as many of them show the file again */
    _Atomic int is_broken;    /* somebody followed what one of them did not say */
};

static struct mapping mappings[MAPPINGS_MAX];
static _Thread_local int is_following;
static struct sigaction previous;
static pthread_once_t once = PTHREAD_ONCE_INIT;
static uintptr_t page_size;

/* An empty leaf of LMDB, for its lookups to come to an end. */
static int replace_page(uintptr_t address) {
    void *page = (void *)(address & ~(page_size - 1));
    uint16_t *words = mmap(page, page_size, PROT_READ | PROT_WRITE, MAP_PRIVATE | MAP_ANONYMOUS | MAP_FIXED, -1, 0);
    if (words == MAP_FAILED) {
        return -1;
    }
    words[5] = 2;
    words[6] = 16;
    words[7] = (uint16_t)page_size;
    return 0;
}

static void handle(int number, siginfo_t *info, void *context) {
    (void)context;
    int error = errno;
    uintptr_t address = (uintptr_t)info->si_addr;
    for (int i = 0; i < MAPPINGS_MAX; i++) {
        uintptr_t start = atomic_load(&mappings[i].start);
        if (start <= 1 || address < start || address >= mappings[i].end) {
            continue;
        }
        if (replace_page(address) == 0) {
            if (is_following) {
                atomic_store(&mappings[i].is_broken, 1);
            }
            /* After the page, or a renewal in between would count it and show it all the same. */
            atomic_fetch_add(&mappings[i].faults, 1);
            errno = error;
            return;
        }
    }
    /* Not ours: the instruction is run again, and meets what was there before. */
    sigaction(number, &previous, NULL);
    errno = error;
}

static void install(void) {
    page_size = (uintptr_t)sysconf(_SC_PAGESIZE);
    struct sigaction action = {.sa_sigaction = handle, .sa_flags = SA_SIGINFO | SA_RESTART};
    sigemptyset(&action.sa_mask);
    sigaction(SIGBUS, &action, &previous);
}

/* Replaced pages cut a mapping in pieces, all of which are its own. */
static int is_guarded(uintptr_t address) {
    for (int i = 0; i < MAPPINGS_MAX; i++) {
        uintptr_t start = atomic_load(&mappings[i].start);
        if (start > 1 && address >= start && address < mappings[i].end) {
            return 1;
        }
    }
    return 0;
}

/* Where the file is mapped and not guarded yet. */
static int find(const char *path, uintptr_t *start, uintptr_t *end) {
    FILE *maps = fopen("/proc/self/maps", "re");
    if (!maps) {
        return -errno;
    }
    char *line = NULL;
    size_t capacity = 0;
    int result = -ENOENT;
    while (result != 0 && getline(&line, &capacity, maps) > 0) {
        int name = 0;
        line[strcspn(line, "\n")] = 0;
        if (sscanf(line, "%lx-%lx %*s %*s %*s %*s %n", start, end, &name) == 2 && name > 0 &&
            strcmp(line + name, path) == 0 && !is_guarded(*start)) {
            result = 0;
        }
    }
    free(line);
    fclose(maps);
    return result;
}

int martlet_guard_mapping(int descriptor) {
    static pthread_mutex_t lock = PTHREAD_MUTEX_INITIALIZER;
    pthread_once(&once, install);
    char link[64], path[4096];
    snprintf(link, sizeof link, "/proc/self/fd/%d", descriptor);
    ssize_t length = readlink(link, path, sizeof path - 1);
    if (length < 0) {
        return -errno;
    }
    path[length] = 0;
    pthread_mutex_lock(&lock);
    uintptr_t start = 0, end = 0;
    int result = find(path, &start, &end);
    for (int i = 0; result == 0 && i <= MAPPINGS_MAX; i++) {
        uintptr_t none = 0;
        if (i == MAPPINGS_MAX) {
            result = -ENOSPC;
        } else if (atomic_compare_exchange_strong(&mappings[i].start, &none, 1)) {
            mappings[i].end = end;
            mappings[i].file = descriptor;
            atomic_store(&mappings[i].faults, 0);
            atomic_store(&mappings[i].renewed, 0);
            atomic_store(&mappings[i].is_broken, 0);
            atomic_store(&mappings[i].start, start);
            result = i;
            break;
        }
    }
    pthread_mutex_unlock(&lock);
    return result;
}

void martlet_release_mapping(int mapping) {
    if (mapping >= 0) {
        atomic_store(&mappings[mapping].start, 0);
    }
}

void martlet_enter_mapping(void) {
    is_following = 1;
    atomic_signal_fence(memory_order_seq_cst);
}

int martlet_leave_mapping(int mapping) {
    atomic_signal_fence(memory_order_seq_cst);
    is_following = 0;
    return mapping >= 0 && atomic_load_explicit(&mappings[mapping].is_broken, memory_order_relaxed);
}

unsigned martlet_mapping_page_faults(int mapping) {
    return mapping < 0 ? 0 : atomic_load_explicit(&mappings[mapping].faults, memory_order_relaxed);
}

void martlet_renew_mapping(int mapping) {
    unsigned faults = martlet_mapping_page_faults(mapping);
    if (mapping < 0 || faults == atomic_load_explicit(&mappings[mapping].renewed, memory_order_relaxed)) {
        return;
    }
    struct mapping *it = &mappings[mapping];
    void *start = (void *)atomic_load(&it->start);
    size_t size = it->end - (uintptr_t)start;
    /* Whoever reads meanwhile sees either the page that was put there, or the file. */
    if (mmap(start, size, PROT_READ, MAP_SHARED | MAP_FIXED, it->file, 0) != MAP_FAILED) {
        madvise(start, size, MADV_RANDOM);
        atomic_store(&it->renewed, faults);
    }
}
