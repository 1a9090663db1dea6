// A library that gives the programs of a machine a wall clock of their own, when it is preloaded.
//
// Time namespaces cannot shift the wall clock, and under libfaketime `martlet status` hangs once the clock has jumped.
// The offset is in a file that all processes map, so that they jump at the same moment. It has the seconds as an
// int64_t. This library leaves all other clocks and the kernel's timers alone.
#define _GNU_SOURCE
#include <dlfcn.h>
#include <fcntl.h>
#include <semaphore.h>
#include <stdint.h>
#include <stdlib.h>
#include <sys/mman.h>
#include <sys/time.h>
#include <time.h>
#include <unistd.h>

static const volatile int64_t *offset;
static int (*real_clock_gettime)(clockid_t, struct timespec *);

// Another library's constructor may ask for the time before this one's has run.
__attribute__((constructor)) static void prepare(void) {
    if (real_clock_gettime) return;
    int file = open("/usr/local/clock", O_RDONLY | O_CLOEXEC);
    offset = mmap(NULL, sizeof *offset, PROT_READ, MAP_SHARED, file, 0);
    if (offset == MAP_FAILED) abort();
    close(file);
    real_clock_gettime = dlsym(RTLD_NEXT, "clock_gettime");
}

int clock_gettime(clockid_t clock, struct timespec *now) {
    prepare();
    int result = real_clock_gettime(clock, now);
    if (result == 0 && (clock == CLOCK_REALTIME || clock == CLOCK_REALTIME_COARSE)) now->tv_sec += *offset;
    return result;
}

int gettimeofday(struct timeval *now, void *zone) {
    struct timespec exact;
    clock_gettime(CLOCK_REALTIME, &exact);
    TIMESPEC_TO_TIMEVAL(now, &exact);
    return 0;
}

time_t time(time_t *result) {
    struct timespec now;
    clock_gettime(CLOCK_REALTIME, &now);
    if (result) *result = now.tv_sec;
    return now.tv_sec;
}

// Dispatch waits like this, until a time that it has derived from the shifted clock.
int sem_timedwait(sem_t *semaphore, const struct timespec *deadline) {
    prepare();
    struct timespec real = {deadline->tv_sec - *offset, deadline->tv_nsec};
    return sem_clockwait(semaphore, CLOCK_REALTIME, &real);
}
