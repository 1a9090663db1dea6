// A library that makes a program believe in a machine with MEBIBYTES of memory, when it is preloaded.
//
// glibc asks the kernel with sysinfo(2), which knows nothing of cgroups or of a file that covers /proc/meminfo.
#include <unistd.h>

long __sysconf(int name);

long sysconf(int name) {
    return name == _SC_PHYS_PAGES ? ((long)MEBIBYTES << 20) / getpagesize() : __sysconf(name);
}
