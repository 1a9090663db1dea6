#define _GNU_SOURCE
#include "CCrash.h"

#include <pthread.h>
#include <signal.h>
#include <stdbool.h>
#include <time.h>
#include <unistd.h>

static pthread_once_t once = PTHREAD_ONCE_INIT;
/* Its destructor deletes a thread's timer, which the kernel would keep until the process ends. */
static pthread_key_t key;

static __thread timer_t timer;
static __thread bool has_timer;
static __thread int depth;

static void delete_timer(void *own) { timer_delete(*(timer_t *)own); }

static void create_key(void) { pthread_key_create(&key, delete_timer); }

static bool create_timer(void) {
    struct sigevent event = {.sigev_notify = SIGEV_THREAD_ID, .sigev_signo = SIGXCPU};
    event._sigev_un._tid = gettid();
    if (timer_create(CLOCK_THREAD_CPUTIME_ID, &event, &timer) != 0) return false;
    pthread_once(&once, create_key);
    pthread_setspecific(key, &timer);
    /* Dispatch's threads block it. */
    sigset_t signals;
    sigemptyset(&signals);
    sigaddset(&signals, SIGXCPU);
    pthread_sigmask(SIG_UNBLOCK, &signals, NULL);
    return true;
}

static void set_timer(int seconds) {
    if (!has_timer) has_timer = create_timer();
    if (has_timer) timer_settime(timer, 0, &(struct itimerspec){.it_value.tv_sec = seconds}, NULL);
}

void martlet_begin_time_limit(int seconds) {
    if (depth++ == 0) set_timer(seconds);
}

void martlet_end_time_limit(void) {
    if (--depth == 0) set_timer(0);
}
