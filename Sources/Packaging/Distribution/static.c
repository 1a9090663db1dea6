// The differences between a static program and a dynamic one.
#include <nss.h>
#include <stdlib.h>

int martlet_is_released(void) { return 1; }

// The host's NSS modules belong to another glibc, and must not be loaded. These two are built in.
__attribute__((constructor)) static void use_built_in_name_services(void) {
    __nss_configure_lookup("passwd", "files");
    __nss_configure_lookup("group", "files");
    __nss_configure_lookup("services", "files");
    __nss_configure_lookup("hosts", "files dns");
}

// Swift 6.3's libdispatch tries to raise the priority of each new thread, which only root may. Each failure would be a line
// in the system's log.
__attribute__((constructor)) static void silence_libdispatch(void) { setenv("LIBDISPATCH_LOG", "NO", 0); }
