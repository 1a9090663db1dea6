#define _GNU_SOURCE
#include "martlet_confinement.h"

#include <errno.h>
#include <fcntl.h>
#include <grp.h>
#include <linux/capability.h>
#include <sched.h>
#include <signal.h>
#include <sys/mount.h>
#include <sys/prctl.h>
#include <sys/statvfs.h>
#include <sys/syscall.h>
#include <sys/wait.h>
#include <unistd.h>

int martlet_unshare(int flags) { return unshare(flags) == 0 ? 0 : -errno; }

int martlet_enter_namespaces(int descriptor, int flags) { return setns(descriptor, flags) == 0 ? 0 : -errno; }

int martlet_change_root(const char *directory) {
    /* With the same directory twice the old root comes to lie on top of the new one, from where it is taken off. */
    if (chdir(directory) != 0 || syscall(SYS_pivot_root, ".", ".") != 0) return -errno;
    return umount2(".", MNT_DETACH) == 0 && chdir("/") == 0 ? 0 : -errno;
}

int martlet_join_namespace(const char *path) {
    int handle = open(path, O_RDONLY | O_CLOEXEC);
    if (handle < 0) return -errno;
    int result = setns(handle, 0) == 0 ? 0 : -errno;
    close(handle);
    return result;
}

/* Whoever has an id that the user namespace does not know loses its rights with the next program, but for ambient ones. */
static int keep_rights(void) {
    if (getuid() == 0) return 0;
    struct __user_cap_header_struct header = {.version = _LINUX_CAPABILITY_VERSION_3};
    struct __user_cap_data_struct rights[2];
    if (syscall(SYS_capget, &header, rights) != 0) return -1;
    for (int i = 0; i < 2; i++) rights[i].inheritable = rights[i].permitted;
    if (syscall(SYS_capset, &header, rights) != 0) return -1;
    for (unsigned long i = 0; i < 64; i++) {
        if ((rights[i / 32].permitted >> (i % 32) & 1) == 0) continue;
        if (prctl(PR_CAP_AMBIENT, PR_CAP_AMBIENT_RAISE, i, 0L, 0L) != 0) return -1;
    }
    return 0;
}

int martlet_execute_sealed(const char *path, char *const *arguments, char *const *environment) {
    if (unshare(CLONE_NEWNS) != 0) return -errno;
    if (mount(NULL, "/", NULL, MS_REC | MS_PRIVATE, NULL) != 0) return -errno;
    if (mount(path, path, NULL, MS_BIND, NULL) != 0) return -errno;
    /* In a user namespace what the mount has already may not be taken off. */
    struct statvfs here;
    if (statvfs(path, &here) != 0) return -errno;
    unsigned long kept = here.f_flag & (MS_NOSUID | MS_NODEV | MS_NOEXEC);
    if (mount(NULL, path, NULL, kept | MS_REMOUNT | MS_BIND | MS_RDONLY, NULL) != 0) return -errno;
    if (keep_rights() != 0) return -errno;
    execve(path, arguments, environment);
    return -errno;
}

int martlet_confine(const char *directory) {
    enum { nobody = 65535 };
    const unsigned long flags = MS_NOSUID | MS_NODEV | MS_NOEXEC | MS_RDONLY;
    if (mount("tmpfs", directory, "tmpfs", flags, "size=4k,nr_inodes=2,mode=555") != 0) return -errno;
    if (martlet_change_root(directory) != 0) return -errno;
    /* In a user namespace it may still be somebody from outside. */
    if (setresgid(0, 0, 0) != 0 || setresuid(0, 0, 0) != 0) return -errno;
    if (setgroups(0, NULL) != 0 || setresgid(nobody, nobody, nobody) != 0) return -errno;
    /* This takes all capabilities away, too. */
    if (setresuid(nobody, nobody, nobody) != 0) return -errno;
    if (prctl(PR_SET_NO_NEW_PRIVS, 1L, 0L, 0L, 0L) != 0) return -errno;
    /* Nobody else who is nobody may look into it. */
    return prctl(PR_SET_DUMPABLE, 0L, 0L, 0L, 0L) == 0 ? 0 : -errno;
}

void martlet_reap_for_ever(void) {
    sigset_t all;
    sigfillset(&all);
    sigprocmask(SIG_SETMASK, &all, NULL);
    for (;;) {
        while (waitpid(-1, NULL, WNOHANG) > 0) continue;
        sigset_t child;
        sigemptyset(&child);
        sigaddset(&child, SIGCHLD);
        /* Blocked, one that came since the last look is still pending. */
        sigwaitinfo(&child, NULL);
    }
}
