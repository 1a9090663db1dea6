#define _GNU_SOURCE
#include "martlet_files.h"

#include <errno.h>
#include <fcntl.h>
#include <linux/limits.h>
#include <linux/openat2.h>
#include <string.h>
#include <sys/file.h>
#include <sys/mount.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <sys/sysmacros.h>
#include <sys/vfs.h>
#include <sys/xattr.h>
#include <unistd.h>

enum { nonblocking_attempts_max = 128 };

static int open_resolving(int directory, const char *path, int flags, unsigned mode, uint64_t resolve) {
    struct open_how how;
    memset(&how, 0, sizeof how);
    how.flags = (uint64_t)(flags | O_CLOEXEC);
    how.mode = mode;
    how.resolve = resolve;
    for (int attempts_left = nonblocking_attempts_max;;) {
        long result = syscall(SYS_openat2, directory, path, &how, sizeof how);
        if (result >= 0) return (int)result;
        /* EAGAIN: a rename raced with the walk, so the kernel could not prove that it stayed inside. */
        if (errno != EAGAIN && errno != EINTR) return -errno;
        /* With O_NONBLOCK, it also means that the file has a lease, which may last. */
        if ((flags & O_NONBLOCK) && --attempts_left == 0) return -errno;
    }
}

int martlet_open_in_root(int directory, const char *path, int flags, unsigned mode) {
    return open_resolving(directory, path, flags, mode, RESOLVE_IN_ROOT | RESOLVE_NO_MAGICLINKS);
}

int martlet_open_beneath(int directory, const char *path, int flags, unsigned mode) {
    return open_resolving(directory, path, flags, mode, RESOLVE_BENEATH | RESOLVE_NO_SYMLINKS);
}

int martlet_statfs(const char *path, struct martlet_filesystem *result) {
    struct statfs raw;
    if (statfs(path, &raw) != 0) return -errno;
    result->type = raw.f_type;
    result->block_size = (uint64_t)raw.f_bsize;
    result->blocks = raw.f_blocks;
    result->blocks_free = raw.f_bavail;
    result->inodes = raw.f_files;
    result->inodes_free = raw.f_ffree;
    return 0;
}

int martlet_mount(const char *source, const char *target, const char *type, uint64_t flags, const char *data) {
    return mount(source, target, type, (unsigned long)flags, data) == 0 ? 0 : -errno;
}

int martlet_unmount(const char *target, int flags) { return umount2(target, flags) == 0 ? 0 : -errno; }

int martlet_bind_mapped(const char *source, const char *target, const char *user_namespace) {
    int handle = open(user_namespace, O_RDONLY | O_CLOEXEC);
    if (handle < 0) return -errno;
    int result = 0;
    int tree = open_tree(AT_FDCWD, source, OPEN_TREE_CLONE | OPEN_TREE_CLOEXEC | AT_RECURSIVE);
    struct mount_attr attributes = {.attr_set = MOUNT_ATTR_IDMAP, .userns_fd = (uint64_t)handle};
    if (tree < 0 || mount_setattr(tree, "", AT_EMPTY_PATH, &attributes, sizeof attributes) != 0 ||
        move_mount(tree, "", AT_FDCWD, target, MOVE_MOUNT_F_EMPTY_PATH) != 0)
        result = -errno;
    if (tree >= 0) close(tree);
    close(handle);
    return result;
}

int martlet_make_node(int directory, const char *name, unsigned mode, unsigned major_number, unsigned minor_number) {
    return mknodat(directory, name, (mode_t)mode, makedev(major_number, minor_number)) == 0 ? 0 : -errno;
}

int martlet_lock(int descriptor) { return flock(descriptor, LOCK_EX | LOCK_NB) == 0 ? 0 : -errno; }

void martlet_start_writeback(int descriptor) { sync_file_range(descriptor, 0, 0, SYNC_FILE_RANGE_WRITE); }

int martlet_write_back(int descriptor, long offset, long count) {
    unsigned flags = SYNC_FILE_RANGE_WAIT_BEFORE | SYNC_FILE_RANGE_WRITE | SYNC_FILE_RANGE_WAIT_AFTER;
    return sync_file_range(descriptor, offset, count, flags) == 0 ? 0 : -errno;
}

int martlet_sync_filesystem(int descriptor) { return syncfs(descriptor) == 0 ? 0 : -errno; }

int martlet_birth_time(const char *path, uint64_t *nanoseconds) {
    struct statx status;
    if (statx(AT_FDCWD, path, 0, STATX_BTIME, &status) != 0) return -errno;
    if (!(status.stx_mask & STATX_BTIME)) return -EOPNOTSUPP;
    *nanoseconds = (uint64_t)status.stx_btime.tv_sec * 1000000000 + status.stx_btime.tv_nsec;
    return 0;
}

int martlet_has_links(int descriptor) {
    struct statx status;
    if (statx(descriptor, "", AT_EMPTY_PATH, STATX_NLINK, &status) != 0) return -errno;
    return status.stx_nlink > 0;
}

int martlet_set_attribute(int descriptor, const char *name, const void *value, size_t size) {
    return fsetxattr(descriptor, name, value, size, 0) == 0 ? 0 : -errno;
}

int martlet_set_link_attribute(const char *path, const char *name, const void *value, size_t size) {
    return lsetxattr(path, name, value, size, 0) == 0 ? 0 : -errno;
}

int martlet_copy_attributes(int from, int to, const char *overlay_prefix) {
    char names[XATTR_LIST_MAX], value[XATTR_SIZE_MAX];
    ssize_t length = flistxattr(from, names, sizeof names);
    if (length < 0) return errno == EOPNOTSUPP ? 0 : -errno;
    for (const char *name = names; name < names + length; name += strlen(name) + 1) {
        if (strncmp(name, overlay_prefix, strlen(overlay_prefix)) == 0) continue;
        ssize_t size = fgetxattr(from, name, value, sizeof value);
        if (size < 0 && errno == ENODATA) continue;
        if (size < 0 || fsetxattr(to, name, value, (size_t)size, 0) != 0) return -errno;
    }
    return 0;
}
