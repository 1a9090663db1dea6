#define _GNU_SOURCE
#include "martlet_files.h"

#include <errno.h>
#include <linux/fs.h>
#include <sys/ioctl.h>
#include <sys/quota.h>
#include <sys/sendfile.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <unistd.h>

/* Copies some bytes to the same offset, which it advances. Only sendfile works between file systems. */
static ssize_t copy_range(int from, int to, off_t *offset, size_t size) {
    off_t there = *offset;
    ssize_t count = copy_file_range(from, offset, to, &there, size, 0);
    if (count >= 0 || (errno != EXDEV && errno != EINVAL && errno != EOPNOTSUPP && errno != ENOSYS)) return count;
    return lseek(to, *offset, SEEK_SET) < 0 ? -1 : sendfile(to, from, offset, size);
}

int martlet_copy_content(int from, int to) {
    if (ioctl(to, FICLONE, from) == 0) return 0;
    struct stat status;
    if (fstat(from, &status) != 0 || ftruncate(to, status.st_size) != 0) return -errno;
    /* No further than its size at the start: a writer may be faster than the copy. */
    for (off_t here = 0; here < status.st_size;) {
        here = lseek(from, here, SEEK_DATA);
        off_t end = here < 0 ? -1 : lseek(from, here, SEEK_HOLE);
        if (end < 0) return errno == ENXIO ? 0 : -errno;
        if (end > status.st_size) end = status.st_size;
        while (here < end) {
            ssize_t count = copy_range(from, to, &here, (size_t)(end - here));
            if (count == 0) return 0;
            if (count < 0 && errno != EINTR) return -errno;
        }
    }
    return 0;
}

int martlet_set_project(int directory, uint32_t project) {
    struct fsxattr attributes;
    if (ioctl(directory, FS_IOC_FSGETXATTR, &attributes) != 0) return -errno;
    attributes.fsx_projid = project;
    attributes.fsx_xflags |= FS_XFLAG_PROJINHERIT;
    return ioctl(directory, FS_IOC_FSSETXATTR, &attributes) == 0 ? 0 : -errno;
}

static int control(int descriptor, unsigned command, uint32_t project, struct dqblk *quota) {
    return syscall(SYS_quotactl_fd, descriptor, QCMD(command, PRJQUOTA), project, quota) == 0 ? 0 : -errno;
}

int martlet_get_project_quota(int descriptor, uint32_t project, uint64_t *limit, uint64_t *used) {
    struct dqblk quota = {0};
    int result = control(descriptor, Q_GETQUOTA, project, &quota);
    *limit = quota.dqb_bhardlimit * QIF_DQBLKSIZE;
    *used = quota.dqb_curspace;
    /* XFS has no record of a project that was never used. */
    return result == -ENOENT ? 0 : result;
}

int martlet_set_project_quota(int descriptor, uint32_t project, uint64_t limit) {
    uint64_t blocks = limit / QIF_DQBLKSIZE + (limit % QIF_DQBLKSIZE != 0);
    struct dqblk quota = {.dqb_bhardlimit = blocks, .dqb_valid = QIF_BLIMITS};
    return control(descriptor, Q_SETQUOTA, project, &quota);
}
