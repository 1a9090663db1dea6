#define _GNU_SOURCE
#include "martlet_process.h"

#include <errno.h>
#include <fcntl.h>
#include <sched.h>
#include <signal.h>
#include <string.h>
#include <sys/mount.h>
#include <sys/prctl.h>
#include <sys/resource.h>
#include <sys/signalfd.h>
#include <sys/syscall.h>
#include <sys/wait.h>
#include <time.h>
#include <unistd.h>

/* The soft descriptor limit that this process was started with. Servers raise their own, and their children, which
 * include every container, must not inherit that. */
static rlim_t original_descriptor_limit = RLIM_INFINITY;

__attribute__((constructor)) static void remember_descriptor_limit(void) {
    struct rlimit limit;
    if (getrlimit(RLIMIT_NOFILE, &limit) == 0) original_descriptor_limit = limit.rlim_cur;
}

static int restore_descriptor_limit(void) {
    struct rlimit limit;
    if (getrlimit(RLIMIT_NOFILE, &limit) != 0) return -1;
    if (limit.rlim_cur <= original_descriptor_limit) return 0;
    limit.rlim_cur = original_descriptor_limit;
    return setrlimit(RLIMIT_NOFILE, &limit);
}

/* Returns a path descriptor of a file on a read-only mount that is attached nowhere (Linux 5.12), or -1. */
static int open_sealed(const char *path) {
    int tree = open_tree(AT_FDCWD, path, OPEN_TREE_CLONE | OPEN_TREE_CLOEXEC);
    struct mount_attr attributes = {.attr_set = MOUNT_ATTR_RDONLY};
    if (tree < 0 || mount_setattr(tree, "", AT_EMPTY_PATH, &attributes, sizeof attributes) == 0) return tree;
    close(tree);
    return -1;
}

/* Replaces the standard streams that are /dev/null. They must be the only open descriptors. */
static int seal_null(const struct martlet_spawn *request) {
    if (open_sealed("/dev/null") != 3) return 0;
    int null = open("/proc/self/fd/3", O_RDWR | O_CLOEXEC);
    if (null < 0) return -1;
    for (int i = 0; i < 3; i++)
        if (request->standard[i] < 0 && dup2(null, i) < 0) return -1;
    return 0;
}

/* Only the one mount becomes private. The others stay peers of the parent's, so that mounts still propagate. */
static int mask(const struct martlet_spawn *request) {
    if (unshare(CLONE_NEWNS) != 0 || mount(NULL, request->masked_mount, NULL, MS_PRIVATE, NULL) != 0) return -1;
    return mount("/dev/null", request->masked_file, NULL, MS_BIND, NULL);
}

/* Must be called for 0, 1 and 2 in this order, since open takes the lowest free number. A descriptor below 3 could be
 * overwritten by an earlier call, so callers pass none. */
static int set_standard(int number, int descriptor) {
    if (descriptor >= 0) return dup2(descriptor, number);
    close(number);
    return open("/dev/null", number == 0 ? O_RDONLY : O_WRONLY);
}

/* Undoes what systemd's CPUAffinity, Nice and the like have set for this process. Without the right to raise a
 * priority, as on a node without root, that priority stays. */
static void reset_scheduling(void) {
    /* The kernel leaves out the CPUs that the machine or the cpuset does not have. */
    unsigned long all[8192 / (8 * sizeof(long))];
    memset(all, 0xFF, sizeof all);
    syscall(SYS_sched_setaffinity, 0, sizeof all, all);
    const struct sched_param ordinary = {0};
    sched_setscheduler(0, SCHED_OTHER, &ordinary);
    setpriority(PRIO_PROCESS, 0, 0);
    /* These are IOPRIO_WHO_PROCESS with IOPRIO_CLASS_NONE, and MPOL_DEFAULT. */
    syscall(SYS_ioprio_set, 1, 0, 0);
    syscall(SYS_set_mempolicy, 0, NULL, 0);
    prctl(PR_SET_TIMERSLACK, 50000L, 0L, 0L, 0L);
}

/* Runs in the child of vfork, with all signals blocked, and returns only on failure, with errno set. */
static void execute(const struct martlet_spawn *request) {
    /* glibc's sigaction refuses its own two signals, which its posix_spawn leaves ignored. All zeros mean SIG_DFL. */
    const unsigned long action[4] = {0};
    for (int number = 1; number < NSIG; number++) syscall(SYS_rt_sigaction, number, action, NULL, NSIG / 8L);
    if (request->new_session && setsid() < 0) return;
    if (request->resets_scheduling) reset_scheduling();
    for (int i = 0; i < 3; i++)
        if (set_standard(i, request->standard[i]) < 0) return;
    closefrom(3);
    if (request->seals_null && seal_null(request) != 0) return;
    if (request->masked_mount != NULL && mask(request) != 0) return;
    if (request->directory != NULL && chdir(request->directory) != 0) return;
    if (restore_descriptor_limit() != 0) return;
    sigset_t none;
    sigemptyset(&none);
    sigprocmask(SIG_SETMASK, &none, NULL);
    int program = request->seals_program ? open_sealed(request->path) : -1;
    /* This fails for a script, whose interpreter could not open it. */
    if (program >= 0) execveat(program, "", request->arguments, request->environment, AT_EMPTY_PATH);
    execve(request->path, request->arguments, request->environment);
}

/* posix_spawn would do all of this, except that it cannot set a resource limit. */
int martlet_spawn(const struct martlet_spawn *request) {
    sigset_t all, previous;
    sigfillset(&all);
    pthread_sigmask(SIG_SETMASK, &all, &previous);
    /* The child shares this memory, and this thread waits until the child has executed the program or ended. */
    volatile int error = 0;
    pid_t pid = vfork();
    if (pid == 0) {
        execute(request);
        error = errno;
        _exit(127);
    }
    if (pid < 0) error = errno;
    if (pid > 0 && error != 0) waitpid(pid, NULL, 0);
    pthread_sigmask(SIG_SETMASK, &previous, NULL);
    return error == 0 ? (int)pid : -error;
}

int martlet_fork(void) {
    pid_t pid = fork();
    return pid < 0 ? -errno : (int)pid;
}

static int exit_code(int status) {
    return WIFSIGNALED(status) ? 128 + WTERMSIG(status) : WEXITSTATUS(status);
}

int martlet_reap(int *status) {
    for (;;) {
        int raw = 0;
        pid_t pid = waitpid(-1, &raw, WNOHANG);
        if (pid >= 0) {
            *status = exit_code(raw);
            return (int)pid;
        }
        if (errno != EINTR) return -errno;
    }
}

int martlet_wait(int pid, int *status) {
    for (;;) {
        int raw = 0;
        if (waitpid(pid, &raw, 0) == pid) {
            *status = exit_code(raw);
            return 0;
        }
        if (errno != EINTR) return -errno;
    }
}

int martlet_become_subreaper(void) { return prctl(PR_SET_CHILD_SUBREAPER, 1L, 0L, 0L, 0L) == 0 ? 0 : -errno; }

int martlet_set_name(const char *name) { return prctl(PR_SET_NAME, name, 0L, 0L, 0L) == 0 ? 0 : -errno; }

int martlet_signal_descriptor(const int *signals, int count) {
    sigset_t set;
    sigemptyset(&set);
    for (int i = 0; i < count; i++) sigaddset(&set, signals[i]);
    int error = pthread_sigmask(SIG_BLOCK, &set, NULL);
    if (error != 0) return -error;
    int descriptor = signalfd(-1, &set, SFD_CLOEXEC | SFD_NONBLOCK);
    return descriptor < 0 ? -errno : descriptor;
}

int martlet_next_signal(int descriptor) {
    struct signalfd_siginfo information;
    ssize_t count = read(descriptor, &information, sizeof information);
    if (count == (ssize_t)sizeof information) return (int)information.ssi_signo;
    return count < 0 && errno != EAGAIN && errno != EINTR ? -errno : 0;
}

int martlet_pidfd_open(int pid) {
    long descriptor = syscall(SYS_pidfd_open, pid, 0);
    return descriptor < 0 ? -errno : (int)descriptor;
}

int martlet_pidfd_getfd(int descriptor, int number) {
    long copy = syscall(SYS_pidfd_getfd, descriptor, number, 0);
    return copy < 0 ? -errno : (int)copy;
}

int martlet_pidfd_send_signal(int descriptor, int number) {
    return syscall(SYS_pidfd_send_signal, descriptor, number, NULL, 0) == 0 ? 0 : -errno;
}

int64_t martlet_wall_clock(void) {
    struct timespec now;
    clock_gettime(CLOCK_REALTIME, &now);
    return (int64_t)now.tv_sec * 1000000000 + now.tv_nsec;
}
