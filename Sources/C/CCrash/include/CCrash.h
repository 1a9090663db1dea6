#pragma once
/* Crash reports: a signal handler that records where a process ended, and the names of code addresses. */
#include <stddef.h>
#include <stdint.h>

enum { MARTLET_FRAMES_MAX = 64 };

/* A crash, in memory that the process shares with its supervisor. All zero until there is one. */
struct martlet_crash {
    int signal;
    int frame_count;
    uintptr_t thread; /* pthread_self(3) */
    /* The faulting instruction, followed by an address within each of the calls that led to it. */
    uintptr_t frames[MARTLET_FRAMES_MAX];
};

/* Makes the first trap, fault or abort of this process fill in `crash`. The signal then takes its usual course. */
void martlet_record_crash(struct martlet_crash *crash);

/* Has the kernel send SIGXCPU, which counts as a crash, to the calling thread once that has used so many seconds of
 * processor time. Time in which the thread waits or is starved does not count. Calls nest; the outermost counts.
 * Where the kernel has no timer to give, there is no limit. */
void martlet_begin_time_limit(int seconds);

/* Lifts the limit of the matching martlet_begin_time_limit. */
void martlet_end_time_limit(void);

/* Has the kernel send SIGKILL to this process when its parent ends (prctl(2), PR_SET_PDEATHSIG). */
void martlet_end_with_parent(void);

/* The demangled name of the function at an address of this process, followed by a line for each source position if the
 * program has line tables; the caller frees it. Null without memory. The tables that it reads are never freed, so it is
 * meant for a short-lived process of one thread. */
char *martlet_describe_address(uintptr_t address);
