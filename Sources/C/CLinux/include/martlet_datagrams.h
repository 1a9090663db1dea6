#pragma once
#include <stdint.h>

/* The most datagrams that one call receives or sends. */
#define MARTLET_DATAGRAMS_MAX 64

/* The envelope of a UDP datagram. The address is IPv6 in host byte order; that of IPv4 is mapped (::ffff:0:0/96). */
struct martlet_datagram {
    uint64_t address_high, address_low;
    uint32_t scope;
    uint16_t port;
    uint16_t size;
};

/* A non-blocking UDP socket, bound to the address and port of `place`, whose port is set to the one that it got. An IPv6
 * socket takes IPv6 alone. */
int martlet_bind_udp(struct martlet_datagram *place);
/* Receives up to `count` datagrams that wait (recvmmsg(2)), each into `stride` bytes of `payloads`, to which a longer one
 * is cut. Their number, or -EAGAIN. */
int martlet_receive_datagrams(int socket, struct martlet_datagram *envelopes, int count, uint8_t *payloads,
                              uint16_t stride);
/* Sends those of `count` datagrams whose size is not 0 (sendmmsg(2)). One that the kernel refuses is lost, alone. */
void martlet_send_datagrams(int socket, const struct martlet_datagram *envelopes, int count, const uint8_t *payloads,
                            uint16_t stride);
