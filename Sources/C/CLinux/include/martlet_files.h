#pragma once
#include <stddef.h>
#include <stdint.h>

/* openat2(2) with RESOLVE_IN_ROOT: `directory` is the root that neither "..", an absolute path nor a symbolic link
 * leaves. Returns a descriptor. */
int martlet_open_in_root(int directory, const char *path, int flags, unsigned mode);

/* openat2(2) with RESOLVE_BENEATH and RESOLVE_NO_SYMLINKS: a path that leaves `directory` fails with -EXDEV, and one
 * through a symbolic link with -ELOOP. Returns a descriptor. */
int martlet_open_beneath(int directory, const char *path, int flags, unsigned mode);

/* statfs(2), reduced to what CRI reports. */
struct martlet_filesystem {
    int64_t type;
    uint64_t block_size, blocks, blocks_free, inodes, inodes_free;
};
int martlet_statfs(const char *path, struct martlet_filesystem *result);

/* mount(2) and umount2(2). */
int martlet_mount(const char *source, const char *target, const char *type, uint64_t flags, const char *data);
int martlet_unmount(const char *target, int flags);

/* Binds a directory, with all that is mounted below, or a file. Whoever looks from the user namespace sees the owners
 * that are on the disk (mount_setattr(2), MOUNT_ATTR_IDMAP; Linux 5.12). */
int martlet_bind_mapped(const char *source, const char *target, const char *user_namespace);

/* mknodat(2) with the device number given by its parts; `mode` holds the file type too. */
int martlet_make_node(int directory, const char *name, unsigned mode, unsigned major, unsigned minor);

/* A lock of the whole file, exclusive and never waited for (flock(2)): -EWOULDBLOCK when another process holds it. */
int martlet_lock(int descriptor);

/* syncfs(2). */
int martlet_sync_filesystem(int descriptor);

/* sync_file_range(2) of a whole file, without waiting. What fails is reported by the next sync. */
void martlet_start_writeback(int descriptor);

/* sync_file_range(2) of a range, waiting for it. That makes nothing durable, and the next sync omits its failure. */
int martlet_write_back(int descriptor, long offset, long count);

/* When a file was made, since the epoch (statx(2)). EOPNOTSUPP if the file system does not record that. */
int martlet_birth_time(const char *path, uint64_t *nanoseconds);

/* Returns 1 if an open file has a name, and 0 if it has none. Unlike fstat(2) it does not ask for the times. Since
 * Linux 6.13 that makes the next write change the inode, which slows a small synced write down by a third. */
int martlet_has_links(int descriptor);

/* fsetxattr(2) and lsetxattr(2). */
int martlet_set_attribute(int descriptor, const char *name, const void *value, size_t size);
int martlet_set_link_attribute(const char *path, const char *name, const void *value, size_t size);

/* Copies a file's extended attributes to another, but for those that overlayfs keeps for itself. */
int martlet_copy_attributes(int from, int to, const char *overlay_prefix);

/* Fills an empty file with what a regular one holds: by shared blocks where the file system has them, and holes stay. */
int martlet_copy_content(int from, int to);

/* Gives an open directory a project that all which is made in it inherits (FS_IOC_FSSETXATTR). */
int martlet_set_project(int directory, uint32_t project);

/* A project's quota on the file system of an open file (quotactl_fd(2), Linux 5.14), in bytes. A limit of 0 is none. */
int martlet_get_project_quota(int descriptor, uint32_t project, uint64_t *limit, uint64_t *used);
int martlet_set_project_quota(int descriptor, uint32_t project, uint64_t limit);
