// The differences between a static program and a dynamic one.
// A constructor must not call setenv: Swift finds a static program's arguments beside its first environment.
#include <nss.h>

int martlet_is_released(void) { return 1; }

// The host's NSS modules belong to another glibc, and must not be loaded. These two are built in.
__attribute__((constructor)) static void use_built_in_name_services(void) {
    __nss_configure_lookup("passwd", "files");
    __nss_configure_lookup("group", "files");
    __nss_configure_lookup("services", "files");
    __nss_configure_lookup("hosts", "files dns");
}
