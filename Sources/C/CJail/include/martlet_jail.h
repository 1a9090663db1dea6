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
