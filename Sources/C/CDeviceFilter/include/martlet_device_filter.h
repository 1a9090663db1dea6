#ifndef MARTLET_DEVICE_FILTER_H
#define MARTLET_DEVICE_FILTER_H

/* Keeps the processes of a version 2 cgroup, given by its directory, from opening one character device, whatever the
 * cgroup's other filters allow. Returns 0, or the error's number. */
int martlet_deny_character_device(const char *cgroup, int major, int minor);

#endif
