#include "martlet_netlink.h"

#include <linux/netfilter.h>

#define CHECK(name) _Static_assert((int)MARTLET_##name == (int)name, #name)

CHECK(NF_DROP);
CHECK(NFPROTO_INET);
CHECK(NFPROTO_IPV4);
CHECK(NFPROTO_IPV6);
