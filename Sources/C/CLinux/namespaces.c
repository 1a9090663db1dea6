#define _GNU_SOURCE
#include "martlet_namespaces.h"

#include <errno.h>
#include <fcntl.h>
#include <net/if.h>
#include <sched.h>
#include <signal.h>
#include <string.h>
#include <sys/ioctl.h>
#include <sys/mman.h>
#include <sys/mount.h>
#include <sys/socket.h>
#include <sys/syscall.h>
#include <sys/wait.h>
#include <unistd.h>

/* The child shares the parent's memory and the parent's thread is suspended until it exits (CLONE_VM | CLONE_VFORK), so
 * that nothing is copied however large the parent is, and the outcome is simply written here. The child makes system
 * calls only: no allocation, no lock. With a user namespace it has a child of its own, which alone is inside. */
struct work {
    const struct martlet_pin_request *request;
    char *inner_stack;
    int gate[2];
    int handles[MARTLET_PIN_MAX];
    int error, step;
    size_t index, bound;
};

static int fail(struct work *work, int step, size_t index) {
    work->error = errno;
    work->step = step;
    work->index = index;
    return 1;
}

static int raise_loopback(void) {
    int socket_descriptor = socket(AF_INET, SOCK_DGRAM | SOCK_CLOEXEC, 0);
    if (socket_descriptor < 0) return -1;
    struct ifreq request;
    memset(&request, 0, sizeof request);
    memcpy(request.ifr_name, "lo", 3);
    request.ifr_flags = IFF_UP | IFF_RUNNING;
    int result = ioctl(socket_descriptor, SIOCSIFFLAGS, &request);
    int error = errno;
    close(socket_descriptor);
    errno = error;
    return result;
}

/* /proc/sys/net, kernel/sem and their like show the namespaces of the task that opens them. */
static int set_parameter(const struct martlet_parameter *parameter) {
    int file = open(parameter->path, O_WRONLY | O_CLOEXEC);
    if (file < 0) return -1;
    size_t length = strlen(parameter->value);
    ssize_t written = write(file, parameter->value, length);
    int error = errno;
    close(file);
    errno = error;
    return written == (ssize_t)length ? 0 : -1;
}

static char *append(char *end, const char *text) {
    size_t length = strlen(text);
    memcpy(end, text, length + 1);
    return end + length;
}

static char *append_number(char *end, unsigned number) {
    if (number > 9) end = append_number(end, number / 10);
    *end = (char)('0' + number % 10);
    end[1] = 0;
    return end + 1;
}

/* Makes the namespaces, but for the user's, and sets up what is in them. */
static int begin(struct work *work) {
    const struct martlet_pin_request *request = work->request;
    int flags = 0;
    for (size_t i = 0; i < request->pin_count; i++) flags |= request->pins[i].flag;
    if (unshare(flags & ~CLONE_NEWUSER) != 0) return fail(work, MARTLET_PIN_UNSHARE, 0);
    if (request->hostname != NULL && sethostname(request->hostname, strlen(request->hostname)) != 0)
        return fail(work, MARTLET_PIN_HOSTNAME, 0);
    if (request->loopback_up && raise_loopback() != 0) return fail(work, MARTLET_PIN_LOOPBACK, 0);
    for (size_t i = 0; i < request->parameter_count; i++)
        if (set_parameter(&request->parameters[i]) != 0) return fail(work, MARTLET_PIN_PARAMETER, i);
    for (size_t i = 0; i < request->pin_count; i++) {
        char path[64];
        if (strlen(request->pins[i].name) > 16) {
            errno = EINVAL;
            return fail(work, MARTLET_PIN_BIND, i);
        }
        append(append(path, "/proc/self/ns/"), request->pins[i].name);
        work->handles[i] = open(path, O_RDONLY | O_CLOEXEC);
        if (work->handles[i] < 0) return fail(work, MARTLET_PIN_BIND, i);
    }
    return 0;
}

/* The first process of a user namespace. It waits until its ids mean something. */
static int begin_inside(void *argument) {
    struct work *work = argument;
    char byte;
    if (read(work->gate[0], &byte, 1) != 1) return 1;
    /* Not by the library, which would ask the threads whose memory this is to follow. */
    if (syscall(SYS_setresgid, 0, 0, 0) != 0 || syscall(SYS_setresuid, 0, 0, 0) != 0)
        return fail(work, MARTLET_PIN_MAP, 0);
    return begin(work);
}

static int write_map(int pid, const char *name, const char *map) {
    char path[64];
    append(append(append_number(append(path, "/proc/"), (unsigned)pid), "/"), name);
    struct martlet_parameter parameter = {.path = path, .value = map};
    return set_parameter(&parameter);
}

/* The other namespaces belong to the user namespace when a process of it makes them. Its handles land in this process's
 * table, for only this one has the right to bind them. */
static int begin_mapped(struct work *work) {
    if (pipe2(work->gate, O_CLOEXEC) != 0) return fail(work, MARTLET_PIN_CLONE, 0);
    int pid = clone(begin_inside, work->inner_stack, CLONE_VM | CLONE_FILES | CLONE_NEWUSER, work);
    if (pid < 0) return fail(work, MARTLET_PIN_CLONE, 0);
    const struct martlet_pin_request *request = work->request;
    if (write_map(pid, "uid_map", request->user_map) != 0 || write_map(pid, "gid_map", request->group_map) != 0 ||
        write(work->gate[1], "", 1) != 1)
        fail(work, MARTLET_PIN_MAP, 0);
    close(work->gate[1]);
    int status = 0;
    while (waitpid(pid, &status, __WALL) < 0 && errno == EINTR) continue;
    if (work->error != 0 || status == 0) return work->error;
    errno = ECHILD;
    return fail(work, MARTLET_PIN_CLONE, 0);
}

static int child(void *argument) {
    struct work *work = argument;
    const struct martlet_pin_request *request = work->request;
    if ((request->user_map == NULL ? begin(work) : begin_mapped(work)) != 0) return 1;
    for (size_t i = 0; i < request->pin_count; i++) {
        char path[64];
        append_number(append(path, "/proc/self/fd/"), (unsigned)work->handles[i]);
        if (mount(path, request->pins[i].target, NULL, MS_BIND, NULL) != 0) return fail(work, MARTLET_PIN_BIND, i);
        work->bound = i + 1;
    }
    return 0;
}

int martlet_pin_namespaces(const struct martlet_pin_request *request, int *step, size_t *index) {
    enum { stack_size = 128 * 1024 };
    struct work work = {.request = request};
    if (request->pin_count > MARTLET_PIN_MAX) {
        *step = MARTLET_PIN_CLONE;
        return -EINVAL;
    }
    void *stack =
        mmap(NULL, stack_size, PROT_READ | PROT_WRITE, MAP_PRIVATE | MAP_ANONYMOUS | MAP_STACK, -1, 0);
    if (stack == MAP_FAILED) {
        *step = MARTLET_PIN_CLONE;
        return -errno;
    }
    work.inner_stack = (char *)stack + stack_size / 2;
    /* A handler of the parent must not run on the child's behalf in the shared memory. */
    sigset_t all, before;
    sigfillset(&all);
    pthread_sigmask(SIG_SETMASK, &all, &before);
    /* No exit signal: whoever waits for the process's other children never sees this one. */
    int pid = clone(child, (char *)stack + stack_size, CLONE_VM | CLONE_VFORK, &work);
    int clone_error = errno;
    if (pid > 0)
        while (waitpid(pid, NULL, __WALL) < 0 && errno == EINTR) continue;
    pthread_sigmask(SIG_SETMASK, &before, NULL);
    munmap(stack, stack_size);
    if (pid < 0) {
        *step = MARTLET_PIN_CLONE;
        return -clone_error;
    }
    if (work.error == 0) return 0;
    for (size_t i = 0; i < work.bound; i++) umount2(request->pins[i].target, MNT_DETACH);
    *step = work.step;
    *index = work.index;
    return -work.error;
}
