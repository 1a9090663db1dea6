#define _GNU_SOURCE
#include "martlet_device_filter.h"

#include <errno.h>
#include <fcntl.h>
#include <linux/bpf.h>
#include <stddef.h>
#include <stdint.h>
#include <string.h>
#include <sys/syscall.h>
#include <unistd.h>

#define LOAD(field) {BPF_LDX | BPF_MEM | BPF_W, BPF_REG_2, BPF_REG_1, offsetof(struct bpf_cgroup_dev_ctx, field), 0}
#define SKIP_UNLESS(value, count) {BPF_JMP | BPF_JNE | BPF_K, BPF_REG_2, 0, count, value}
#define SET_VERDICT(allowed) {BPF_ALU64 | BPF_MOV | BPF_K, BPF_REG_0, 0, 0, allowed}

static int load_filter(int major, int minor) {
    const struct bpf_insn code[] = {
        SET_VERDICT(1),
        LOAD(major),
        SKIP_UNLESS(major, 6),
        LOAD(minor),
        SKIP_UNLESS(minor, 4),
        /* The kind of device is in the lower half, and the kind of access in the upper. Making a node stays allowed. */
        LOAD(access_type),
        {BPF_ALU64 | BPF_AND | BPF_K, BPF_REG_2, 0, 0, BPF_DEVCG_ACC_MKNOD << 16 | 0xffff},
        SKIP_UNLESS(BPF_DEVCG_DEV_CHAR, 1),
        SET_VERDICT(0),
        {BPF_JMP | BPF_EXIT, 0, 0, 0, 0},
    };
    union bpf_attr request;
    memset(&request, 0, sizeof request);
    request.prog_type = BPF_PROG_TYPE_CGROUP_DEVICE;
    request.insns = (uintptr_t)code;
    request.insn_cnt = sizeof code / sizeof *code;
    request.license = (uintptr_t) "";
    return (int)syscall(SYS_bpf, BPF_PROG_LOAD, &request, sizeof request);
}

int martlet_deny_character_device(const char *cgroup, int major, int minor) {
    int filter = load_filter(major, minor);
    if (filter < 0) return errno;
    int directory = open(cgroup, O_RDONLY | O_DIRECTORY | O_CLOEXEC);
    union bpf_attr request;
    memset(&request, 0, sizeof request);
    request.target_fd = (uint32_t)directory;
    request.attach_bpf_fd = (uint32_t)filter;
    request.attach_type = BPF_CGROUP_DEVICE;
    request.attach_flags = BPF_F_ALLOW_MULTI;
    int error = directory < 0 || syscall(SYS_bpf, BPF_PROG_ATTACH, &request, sizeof request) < 0 ? errno : 0;
    if (directory >= 0) close(directory);
    close(filter);
    return error;
}
