#pragma once

/* The kernel's names for netlink's message types, attribute types and flags. None of these headers includes one of the
 * C library, whose declarations Swift would then find both here and in Glibc. */
#include <linux/netfilter/nf_tables.h>
#include <linux/netfilter/nfnetlink.h>
#include <linux/netfilter/nfnetlink_conntrack.h>
#include <linux/netlink.h>
#include <linux/rtnetlink.h>
#include <linux/veth.h>

/* <linux/netfilter.h> declares the socket addresses of Glibc a second time. Its constants are therefore repeated here,
 * and netlink.c compares them with the originals. */
enum { MARTLET_NF_DROP = 0, MARTLET_NFPROTO_INET = 1, MARTLET_NFPROTO_IPV4 = 2, MARTLET_NFPROTO_IPV6 = 10 };
