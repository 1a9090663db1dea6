#pragma once

#include <stdbool.h>
#include <stdint.h>

/* The steps by which a process of a single thread confines itself before it reads an image. Each returns 0 or an
 * errno, and none can be undone. They are taken in this order. */

/* Limits the process's heap and processor time, forbids core dumps, and keeps it from gaining privileges. */
int martlet_jail_limit(uint64_t memory_bytes, uint64_t processor_seconds);

#define MARTLET_JAIL_TREE "/tree"

/* Gives the process a root that has only `directory`, an absolute path, at MARTLET_JAIL_TREE, and /proc/self/fd. No
 * device can be opened there, and nothing executed. All descriptors but the standard ones are closed. Needs
 * CAP_SYS_ADMIN and Linux 5.12. */
int martlet_jail_enter(const char *directory);

/* Denies all access to files with Landlock, except for making and listing them below `directory`, which may be NULL.
 * Needs Linux 5.19. */
int martlet_jail_restrict_files(const char *directory);

/* Drops all capabilities, except those for giving files any owner, mode, type and attribute if `writes_files`. A
 * process that writes files is also killed when the thread that has started it ends. */
int martlet_jail_drop_capabilities(bool writes_files);

/* Makes all system calls fail with EPERM, except those for memory, for open descriptors, and for building a directory
 * tree if `writes_files`. No memory can be made executable any more. */
int martlet_jail_filter_calls(bool writes_files);

/* Enlarges a pipe to 1 MiB if that is allowed, so that its two processes wait for each other less often. */
void martlet_jail_enlarge_pipe(int descriptor);

/* The steps by which a process of a single thread confines itself before it serves strangers, in their order. */

/* Begins a set of Landlock rules that allows nothing yet. Returns its descriptor, or -errno. Needs Linux 5.19. */
int martlet_jail_begin_rules(void);

/* Allows a file, or all below a directory, to be read. No rule allows making a symbolic link or a device. */
int martlet_jail_allow(int rules, const char *path, bool writes, bool executes);

/* Takes on a user and a group, and keeps the process from gaining privileges. It has no effective capability
 * afterwards, but can still choose some with the next step. */
int martlet_jail_become_user(uint32_t user, uint32_t group);

/* Gives up all capabilities but CAP_DAC_READ_SEARCH if `searches`, and CAP_NET_BIND_SERVICE if `binds`. If `executes`,
 * the programs that the process executes have these too. */
int martlet_jail_keep_capabilities(bool searches, bool binds, bool executes);

/* Puts the rules into force, and closes their descriptor. */
int martlet_jail_enforce_rules(int rules);

/* Makes all system calls fail that a server does not need. It can start other processes only if `executes`. */
int martlet_jail_filter_server_calls(bool executes);
