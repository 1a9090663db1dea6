#pragma once
#include <stdint.h>

/* A listening stream socket at the path, which must not exist; non-blocking. */
int martlet_listen_unix(const char *path, int backlog);
/* A connected stream socket; blocking. */
int martlet_connect_unix(const char *path);
/* A connection, non-blocking; -EAGAIN when none waits. */
int martlet_accept(int listener);
/* Receives one descriptor sent with SCM_RIGHTS; blocks. */
int martlet_receive_descriptor(int socket);
/* Sends a descriptor with SCM_RIGHTS, and one byte along with it. */
int martlet_send_descriptor(int socket, int descriptor);
/* pipe2(2) with O_CLOEXEC. */
int martlet_pipe(int ends[2]);
/* Sets or clears O_NONBLOCK. */
int martlet_set_nonblocking(int descriptor, int on);
/* TIOCSWINSZ. */
int martlet_resize_terminal(int descriptor, uint16_t columns, uint16_t rows);
/* Asks for a terminal's size; 0, or -errno. */
int martlet_terminal_size(int descriptor, uint16_t *columns, uint16_t *rows);
/* A stream socket connected to a port of the loopback address (127.0.0.1, or ::1 with `is_ipv6`) as a process in the
 * network namespace at the path has it; null: in the caller's own. Non-blocking; waits up to the given seconds. A thread
 * that lives only for this enters the namespace, so that none of the caller's ever does. */
int martlet_connect_loopback(const char *network_namespace, int is_ipv6, uint16_t port, int timeout_seconds);
/* Opens /proc/net/dev (proc(5)) as a process in the network namespace at the path sees it. A file descriptor, or -errno. */
int martlet_open_interfaces(const char *network_namespace);
/* An rtnetlink(7) socket of the network namespace at the path, or -errno. */
int martlet_open_route_socket(const char *network_namespace);
/* Opens a file below /proc/sys/net for writing, as that network namespace has it. A file descriptor, or -errno. */
int martlet_open_parameter(const char *network_namespace, const char *path);
