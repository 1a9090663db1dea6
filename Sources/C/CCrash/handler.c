#define _GNU_SOURCE
#include "CCrash.h"

#include <execinfo.h>
#include <pthread.h>
#include <signal.h>
#include <stdatomic.h>
#include <sys/prctl.h>
#include <unistd.h>

/* The handler's own frame and that of the kernel's return from it. */
enum { OWN_FRAMES = 2, UNWIND_SECONDS_MAX = 5 };

static struct martlet_crash *record;
static pid_t owner;
static atomic_flag is_taken = ATOMIC_FLAG_INIT;

static void handle(int number) {
    /* A child between fork and exec has the handler and the record, too. */
    if (getpid() == owner) {
        /* Another thread crashed first, and ends the process when it has finished. */
        while (atomic_flag_test_and_set(&is_taken)) pause();
        record->thread = (uintptr_t)pthread_self();
        record->signal = number;
        /* The unwinder takes the loader's lock, which the crash may have left taken. */
        alarm(UNWIND_SECONDS_MAX);
        void *frames[OWN_FRAMES + MARTLET_FRAMES_MAX];
        int count = backtrace(frames, OWN_FRAMES + MARTLET_FRAMES_MAX) - OWN_FRAMES;
        /* A return address may belong to the next line, or even to the next function. */
        for (int i = 0; i < count; i++) record->frames[i] = (uintptr_t)frames[OWN_FRAMES + i] - (i > 0);
        record->frame_count = count > 0 ? count : 0;
    }
    signal(number, SIG_DFL);
    raise(number);
}

void martlet_record_crash(struct martlet_crash *crash) {
    record = crash;
    owner = getpid();
    /* The first call loads the unwinder, which is not safe in a signal handler. */
    void *frame;
    backtrace(&frame, 1);
    struct sigaction action = {.sa_handler = handle, .sa_flags = SA_ONSTACK};
    sigfillset(&action.sa_mask);
    sigdelset(&action.sa_mask, SIGALRM);
    const int numbers[] = {SIGILL, SIGTRAP, SIGABRT, SIGBUS, SIGFPE, SIGSEGV, SIGSYS, SIGXCPU};
    for (size_t i = 0; i < sizeof numbers / sizeof *numbers; i++) sigaction(numbers[i], &action, NULL);
}

void martlet_end_with_parent(void) { prctl(PR_SET_PDEATHSIG, (long)SIGKILL, 0L, 0L, 0L); }
