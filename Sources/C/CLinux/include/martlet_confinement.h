#pragma once

/* For a process of a single thread that prepares itself; each returns 0 or -errno. */

/* unshare(2). */
int martlet_unshare(int flags);

/* setns(2). */
int martlet_enter_namespaces(int descriptor, int flags);

/* Makes a mount point the root of the mount namespace, and detaches the former root. */
int martlet_change_root(const char *directory);

/* Joins the namespace that a file holds. */
int martlet_join_namespace(const char *path);

/* Takes mounts of its own and executes `path`, which is read-only in them: whoever reaches the program's file through
 * /proc cannot change it. Returns only on failure. */
int martlet_execute_sealed(const char *path, char *const *arguments, char *const *environment);

/* Gives up everything: its root becomes an empty directory, mounted over `directory` in mounts of its own, it is nobody,
 * and cannot become anybody else. */
int martlet_confine(const char *directory);

/* What the first process of a PID namespace is there for: collects the orphans. Ends by SIGKILL only. */
_Noreturn void martlet_reap_for_ever(void);
