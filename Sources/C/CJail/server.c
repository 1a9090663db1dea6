#define _GNU_SOURCE
#include <grp.h>
#include <linux/capability.h>
#include <linux/netlink.h>
#include <sched.h>
#include <sys/ioctl.h>
#include <sys/prctl.h>
#include <sys/resource.h>
#include <sys/socket.h>
#include <unistd.h>

#include "filter.h"
#include "martlet_jail.h"

int martlet_jail_become_user(uint32_t user, uint32_t group) {
    /* This limit counts all threads of a user, and any pod can choose this user. Only root is exempt from it. */
    struct rlimit threads = {RLIM_INFINITY, RLIM_INFINITY};
    if (setrlimit(RLIMIT_NPROC, &threads) != 0 && getrlimit(RLIMIT_NPROC, &threads) == 0) {
        threads.rlim_cur = threads.rlim_max;
        setrlimit(RLIMIT_NPROC, &threads);
    }
    if (prctl(PR_SET_NO_NEW_PRIVS, 1L, 0L, 0L, 0L) != 0 || prctl(PR_SET_KEEPCAPS, 1L, 0L, 0L, 0L) != 0) return errno;
    /* The loop ends at the first capability that the kernel does not know, or at once without CAP_SETPCAP. */
    for (unsigned long capability = 0; prctl(PR_CAPBSET_READ, capability, 0L, 0L, 0L) >= 0; capability++) {
        if (capability == CAP_DAC_READ_SEARCH || capability == CAP_NET_BIND_SERVICE) continue;
        if (prctl(PR_CAPBSET_DROP, capability, 0L, 0L, 0L) != 0) break;
    }
    /* The groups go first: changing them needs a capability that is no longer effective after the user has changed. */
    if (setgroups(0, NULL) != 0 || setresgid(group, group, group) != 0) return errno;
    if (setresuid(user, user, user) != 0) return errno;
    return prctl(PR_SET_KEEPCAPS, 0L, 0L, 0L, 0L) == 0 ? 0 : errno;
}

int martlet_jail_keep_capabilities(bool searches, bool binds, bool executes) {
    const uint32_t kept = (searches ? 1u << CAP_DAC_READ_SEARCH : 0) | (binds ? 1u << CAP_NET_BIND_SERVICE : 0);
    struct __user_cap_header_struct header = {.version = _LINUX_CAPABILITY_VERSION_3};
    struct __user_cap_data_struct sets[2] = {{.effective = kept, .permitted = kept}};
    if (executes) sets[0].inheritable = kept;
    if (syscall(SYS_capset, &header, sets) != 0) return errno;
    /* For a user other than root and a program without file capabilities, only ambient ones survive execve. */
    for (unsigned long capability = 0; executes && capability < 32; capability++) {
        if ((kept >> capability & 1) == 0) continue;
        if (prctl(PR_CAP_AMBIENT, PR_CAP_AMBIENT_RAISE, capability, 0L, 0L) != 0) return errno;
    }
    return 0;
}

#define IF_ANY_BIT(mask, length) BPF_JUMP(BPF_JMP | BPF_JSET | BPF_K, mask, 0, length)
#define ALLOW_VALUE(value) IF_EQUAL(value, 1), ACCEPT
/* A C library tries the older call if the kernel seems to lack the newer one. */
#define PRETEND_TO_LACK BPF_STMT(BPF_RET | BPF_K, SECCOMP_RET_ERRNO | ENOSYS)
#define NAMESPACES \
    (CLONE_NEWNS | CLONE_NEWCGROUP | CLONE_NEWUTS | CLONE_NEWIPC | CLONE_NEWUSER | CLONE_NEWPID | CLONE_NEWNET)

int martlet_jail_filter_server_calls(bool executes) {
    struct sock_filter instructions[] = {
        CHECK_ARCHITECTURE,

        /* Open descriptors and sockets. */
        ALLOW(futex), ALLOW(read), ALLOW(write), ALLOW(readv), ALLOW(writev), ALLOW(pread64), ALLOW(pwrite64),
        ALLOW(preadv), ALLOW(pwritev), ALLOW(lseek), ALLOW(close), ALLOW(dup), ALLOW(dup3), ALLOW(fcntl), ALLOW(flock),
        ALLOW(pipe2), ALLOW(sendfile), ALLOW(splice), ALLOW(epoll_create1), ALLOW(epoll_ctl), ALLOW(epoll_pwait),
        ALLOW(ppoll), ALLOW(pselect6), ALLOW(eventfd2), ALLOW(signalfd4), ALLOW(timerfd_create), ALLOW(timerfd_settime),
        ALLOW(socketpair), ALLOW(bind), ALLOW(listen), ALLOW(accept), ALLOW(accept4), ALLOW(connect), ALLOW(shutdown),
        ALLOW(getsockname), ALLOW(getpeername), ALLOW(getsockopt), ALLOW(setsockopt), ALLOW(sendto), ALLOW(recvfrom),
        ALLOW(sendmsg), ALLOW(recvmsg), ALLOW(sendmmsg), ALLOW(recvmmsg),
        /* Files, but no links and no special ones: root must be able to trust what it finds in the directories. */
        ALLOW(openat), ALLOW(fstat), ALLOW(newfstatat), ALLOW(statx), ALLOW(statfs), ALLOW(fstatfs), ALLOW(faccessat),
        ALLOW(readlinkat), ALLOW(getdents64), ALLOW(getcwd), ALLOW(mkdirat), ALLOW(unlinkat), ALLOW(renameat),
        ALLOW(renameat2), ALLOW(fchmod), ALLOW(fchmodat), ALLOW(fchown), ALLOW(umask), ALLOW(ftruncate),
        ALLOW(fallocate), ALLOW(fadvise64), ALLOW(fsync), ALLOW(fdatasync), ALLOW(sync_file_range), ALLOW(syncfs),
        ALLOW(copy_file_range), ALLOW(inotify_init1), ALLOW(inotify_add_watch), ALLOW(inotify_rm_watch),
        /* Memory, threads, signals and time. */
        ALLOW(brk), ALLOW(mmap), ALLOW(munmap), ALLOW(mremap), ALLOW(mprotect), ALLOW(madvise), ALLOW(msync),
        ALLOW(mincore), ALLOW(membarrier), ALLOW(set_robust_list), ALLOW(set_tid_address), ALLOW(rseq), ALLOW(prctl),
        ALLOW(sched_yield), ALLOW(sched_getaffinity), ALLOW(sched_getparam), ALLOW(sched_getscheduler),
        ALLOW(sched_get_priority_min), ALLOW(sched_get_priority_max), ALLOW(getpriority), ALLOW(setpriority),
        ALLOW(getcpu), ALLOW(rt_sigaction), ALLOW(rt_sigprocmask), ALLOW(rt_sigreturn), ALLOW(rt_sigsuspend),
        ALLOW(rt_sigtimedwait), ALLOW(sigaltstack), ALLOW(kill), ALLOW(tgkill), ALLOW(restart_syscall),
        ALLOW(clock_gettime), ALLOW(clock_getres), ALLOW(clock_nanosleep), ALLOW(nanosleep), ALLOW(gettimeofday),
        ALLOW(timer_create), ALLOW(timer_settime), ALLOW(timer_delete), ALLOW(exit), ALLOW(exit_group),
        /* Facts about the process and the machine. */
        ALLOW(getpid), ALLOW(getppid), ALLOW(gettid), ALLOW(getuid), ALLOW(geteuid), ALLOW(getgid), ALLOW(getegid),
        ALLOW(getgroups), ALLOW(getrusage), ALLOW(times), ALLOW(prlimit64), ALLOW(getrandom), ALLOW(uname),
        ALLOW(sysinfo),
#ifdef __x86_64__
        ALLOW(open), ALLOW(stat), ALLOW(lstat), ALLOW(access), ALLOW(readlink), ALLOW(mkdir), ALLOW(rmdir),
        ALLOW(unlink), ALLOW(rename), ALLOW(chmod), ALLOW(dup2), ALLOW(pipe), ALLOW(poll), ALLOW(select),
        ALLOW(epoll_create), ALLOW(epoll_wait), ALLOW(time), ALLOW(pause), ALLOW(arch_prctl),
#endif
        /* Other families and protocols are where most faults of the kernel's network code have been. */
        IF_EQUAL(SYS_socket, 12), LOAD(args[0]), ALLOW_VALUE(AF_INET), ALLOW_VALUE(AF_INET6), ALLOW_VALUE(AF_UNIX),
        IF_EQUAL(AF_NETLINK, 3), LOAD(args[2]), ALLOW_VALUE(NETLINK_ROUTE), REFUSE,
        /* A process in the foreground shares the user's terminal, into which it must not type. */
        IF_EQUAL(SYS_ioctl, 12), LOAD(args[1]), ALLOW_VALUE(FIONREAD), ALLOW_VALUE(FIONBIO), ALLOW_VALUE(TCGETS),
        ALLOW_VALUE(TIOCGWINSZ), ALLOW_VALUE(SIOCGIFINDEX), REFUSE,
        IF_EQUAL(SYS_clone, 6), LOAD(args[0]), IF_ANY_BIT(NAMESPACES, 1), REFUSE,
        BPF_JUMP(BPF_JMP | BPF_JSET | BPF_K, CLONE_THREAD, 0, executes ? 0 : 1), ACCEPT, REFUSE,

        BPF_JUMP(BPF_JMP | BPF_JA, executes ? 1 : 0, 0, 0), PRETEND_TO_LACK,

        /* Starting programs and waiting for them. HAProxy's master also replaces its sockets at each reload. */
        ALLOW(execve), ALLOW(wait4), ALLOW(setsid), ALLOW(setuid), ALLOW(setgid), ALLOW(chdir), ALLOW(linkat),
        ALLOW(sched_setaffinity), ALLOW(close_range), ALLOW(waitid), ALLOW(pidfd_open), ALLOW(pidfd_send_signal),
#ifdef __x86_64__
        ALLOW(link), ALLOW(vfork),
#endif
        PRETEND_TO_LACK,
    };
    struct sock_fprog program = {.len = COUNT(instructions), .filter = instructions};
    /* Without the flag, kernels before 5.16 would slow the process down with a mitigation for speculative execution. */
    return syscall(SYS_seccomp, SECCOMP_SET_MODE_FILTER, SECCOMP_FILTER_FLAG_SPEC_ALLOW, &program) == 0 ? 0 : errno;
}
