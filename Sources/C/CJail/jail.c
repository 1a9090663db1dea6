#define _GNU_SOURCE
#include "martlet_jail.h"

#include <errno.h>
#include <fcntl.h>
#include <iconv.h>
#include <linux/capability.h>
#include <linux/landlock.h>
#include <sched.h>
#include <signal.h>
#include <sys/mman.h>
#include <sys/mount.h>
#include <sys/prctl.h>
#include <sys/resource.h>
#include <sys/stat.h>
#include <unistd.h>

#include "filter.h"

static int lower_limit(int resource, rlim_t value) {
    struct rlimit limit;
    if (getrlimit(resource, &limit) != 0) return -1;
    if (value < limit.rlim_cur) limit.rlim_cur = value;
    /* Any process may raise its soft limit up to the hard one. */
    limit.rlim_max = limit.rlim_cur;
    return setrlimit(resource, &limit);
}

int martlet_jail_limit(uint64_t memory_bytes, uint64_t processor_seconds) {
    if (lower_limit(RLIMIT_DATA, memory_bytes) != 0 || lower_limit(RLIMIT_CPU, processor_seconds) != 0) return errno;
    if (lower_limit(RLIMIT_CORE, 0) != 0) return errno;
    return prctl(PR_SET_NO_NEW_PRIVS, 1L, 0L, 0L, 0L) == 0 ? 0 : errno;
}

/* Mounts `source`, a detached mount, on a new directory. */
static int attach(int source, const char *target) {
    struct mount_attr attributes = {.attr_set = MOUNT_ATTR_NODEV | MOUNT_ATTR_NOEXEC | MOUNT_ATTR_NOSUID};
    if (mount_setattr(source, "", AT_EMPTY_PATH, &attributes, sizeof attributes) != 0) return -1;
    return mkdir(target, 0700) == 0 ? move_mount(source, "", AT_FDCWD, target, MOVE_MOUNT_F_EMPTY_PATH) : -1;
}

/* Fills the working directory, which is an empty mount, and makes it the root. */
static int make_root(int tree, int descriptors) {
    if (mkdir("proc", 0700) != 0 || mkdir("proc/self", 0700) != 0) return -1;
    if (attach(tree, "." MARTLET_JAIL_TREE) != 0 || attach(descriptors, "proc/self/fd") != 0) return -1;
    /* The old root comes to lie on top of the new one. Taking it off releases the machine's other mounts. */
    if (syscall(SYS_pivot_root, ".", ".") != 0 || umount2(".", MNT_DETACH) != 0) return -1;
    return chdir("/");
}

/* Puts the new root on `directory` in a mount namespace, and takes it off again if that fails. */
static int enter(const char *directory, int tree, int descriptors) {
    /* Shared mounts would pass the changes below on to the machine's own namespace. */
    if (unshare(CLONE_NEWNS) != 0 || mount(NULL, "/", NULL, MS_REC | MS_PRIVATE, NULL) != 0) return errno;
    if (mount("tmpfs", directory, "tmpfs", MS_NOSUID | MS_NODEV | MS_NOEXEC, "size=4k,nr_inodes=8") != 0) return errno;
    if (chdir(directory) == 0 && make_root(tree, descriptors) == 0) return 0;
    int error = errno;
    return umount2(directory, MNT_DETACH) == 0 ? error : errno;
}

int martlet_jail_enter(const char *directory) {
    /* glibc reads its list of character sets at the first conversion, and could not find it later. */
    iconv_t conversion = iconv_open("UTF-8", "ASCII");
    if (conversion != (iconv_t)-1) iconv_close(conversion);
    int tree = open_tree(AT_FDCWD, directory, OPEN_TREE_CLONE | OPEN_TREE_CLOEXEC);
    int descriptors = tree < 0 ? -1 : open_tree(AT_FDCWD, "/proc/self/fd", OPEN_TREE_CLONE | OPEN_TREE_CLOEXEC);
    int result = descriptors < 0 ? errno : enter(directory, tree, descriptors);
    /* A descriptor of a directory outside would lead out of the new root. */
    closefrom(3);
    return result;
}

/* All rights up to the one without which no hard link or rename can lead to another directory. Later ones are for
 * calls that the seccomp filters refuse, or that a file's permissions decide on. */
#define ALL_RIGHTS ((LANDLOCK_ACCESS_FS_REFER << 1) - 1)

int martlet_jail_begin_rules(void) {
    struct landlock_ruleset_attr attributes = {.handled_access_fs = ALL_RIGHTS};
    int rules = (int)syscall(SYS_landlock_create_ruleset, &attributes, sizeof attributes, 0);
    return rules < 0 ? -errno : rules;
}

static int allow_below(int rules, const char *path, uint64_t access) {
    struct landlock_path_beneath_attr rule = {.allowed_access = access};
    rule.parent_fd = open(path, O_PATH | O_CLOEXEC);
    if (rule.parent_fd < 0) return errno;
    struct stat status;
    const uint64_t of_files = LANDLOCK_ACCESS_FS_READ_FILE | LANDLOCK_ACCESS_FS_WRITE_FILE | LANDLOCK_ACCESS_FS_EXECUTE;
    /* Landlock rejects a rule that gives a file the rights of a directory. */
    if (fstat(rule.parent_fd, &status) == 0 && !S_ISDIR(status.st_mode)) rule.allowed_access &= of_files;
    int result = syscall(SYS_landlock_add_rule, rules, LANDLOCK_RULE_PATH_BENEATH, &rule, 0) == 0 ? 0 : errno;
    close(rule.parent_fd);
    return result;
}

int martlet_jail_allow(int rules, const char *path, bool writes, bool executes) {
    const uint64_t writing = LANDLOCK_ACCESS_FS_WRITE_FILE | LANDLOCK_ACCESS_FS_REMOVE_DIR |
                             LANDLOCK_ACCESS_FS_REMOVE_FILE | LANDLOCK_ACCESS_FS_MAKE_DIR |
                             LANDLOCK_ACCESS_FS_MAKE_REG | LANDLOCK_ACCESS_FS_MAKE_SOCK | LANDLOCK_ACCESS_FS_REFER;
    const uint64_t reading = LANDLOCK_ACCESS_FS_READ_FILE | LANDLOCK_ACCESS_FS_READ_DIR;
    return allow_below(rules, path, reading | (writes ? writing : 0) | (executes ? LANDLOCK_ACCESS_FS_EXECUTE : 0));
}

int martlet_jail_enforce_rules(int rules) {
    int result = syscall(SYS_landlock_restrict_self, rules, 0) == 0 ? 0 : errno;
    close(rules);
    return result;
}

int martlet_jail_restrict_files(const char *directory) {
    int rules = martlet_jail_begin_rules();
    if (rules < 0) return -rules;
    const uint64_t writing = ALL_RIGHTS & ~(LANDLOCK_ACCESS_FS_EXECUTE | LANDLOCK_ACCESS_FS_READ_FILE);
    int result = directory == NULL ? 0 : allow_below(rules, directory, writing);
    if (result == 0) return martlet_jail_enforce_rules(rules);
    close(rules);
    return result;
}

int martlet_jail_drop_capabilities(bool writes_files) {
    /* CAP_SYS_ADMIN is for the attribute that makes a directory opaque, and CAP_MAC_ADMIN for security labels. */
    static const int needed[] = {
        CAP_CHOWN, CAP_DAC_OVERRIDE, CAP_FOWNER, CAP_FSETID, CAP_MKNOD, CAP_SETFCAP, CAP_SYS_ADMIN, CAP_MAC_ADMIN,
    };
    uint32_t kept[2] = {0, 0};
    for (size_t i = 0; writes_files && i < COUNT(needed); i++) kept[CAP_TO_INDEX(needed[i])] |= CAP_TO_MASK(needed[i]);
    struct __user_cap_header_struct header = {.version = _LINUX_CAPABILITY_VERSION_3};
    struct __user_cap_data_struct sets[2];
    if (syscall(SYS_capget, &header, sets) != 0) return errno;
    for (int i = 0; i < 2; i++) {
        sets[i].effective &= kept[i];
        sets[i].permitted &= kept[i];
        sets[i].inheritable = 0;
    }
    if (syscall(SYS_capset, &header, sets) != 0) return errno;
    return !writes_files || prctl(PR_SET_PDEATHSIG, (long)SIGKILL, 0L, 0L, 0L) == 0 ? 0 : errno;
}

#define ALLOW_UNLESS_EXECUTABLE(name) \
    IF_EQUAL(SYS_##name, 4), LOAD(args[2]), BPF_JUMP(BPF_JMP | BPF_JSET | BPF_K, PROT_EXEC, 0, 1), REFUSE, ACCEPT

int martlet_jail_filter_calls(bool writes_files) {
    struct sock_filter instructions[] = {
        CHECK_ARCHITECTURE,

        ALLOW(read), ALLOW(write), ALLOW(close), ALLOW(brk), ALLOW(munmap), ALLOW(mremap), ALLOW(futex),
        ALLOW(getrandom), ALLOW(clock_gettime), ALLOW(getpid), ALLOW(gettid), ALLOW(rt_sigprocmask),
        ALLOW(rt_sigreturn), ALLOW(restart_syscall), ALLOW(exit), ALLOW(exit_group),
        ALLOW_UNLESS_EXECUTABLE(mmap), ALLOW_UNLESS_EXECUTABLE(mprotect),

        BPF_JUMP(BPF_JMP | BPF_JA, writes_files ? 1 : 0, 0, 0), REFUSE,

        ALLOW(openat), ALLOW(openat2), ALLOW(mkdirat), ALLOW(mknodat), ALLOW(symlinkat), ALLOW(linkat),
        ALLOW(unlinkat), ALLOW(renameat), ALLOW(readlinkat), ALLOW(getdents64), ALLOW(fstat), ALLOW(newfstatat),
        ALLOW(statx), ALLOW(statfs), ALLOW(fchown), ALLOW(fchownat), ALLOW(fchmod), ALLOW(fchmodat), ALLOW(utimensat),
        ALLOW(fsetxattr), ALLOW(lsetxattr), ALLOW(sync_file_range), ALLOW(syncfs),
#ifdef SYS_readlink
        ALLOW(readlink),
#endif
        REFUSE,
    };
    struct sock_fprog program = {.len = COUNT(instructions), .filter = instructions};
    return syscall(SYS_seccomp, SECCOMP_SET_MODE_FILTER, 0, &program) == 0 ? 0 : errno;
}

void martlet_jail_enlarge_pipe(int descriptor) { fcntl(descriptor, F_SETPIPE_SZ, 1 << 20); }
