#define _GNU_SOURCE
#include "martlet_datagrams.h"

#include <endian.h>
#include <errno.h>
#include <netinet/in.h>
#include <string.h>
#include <sys/socket.h>
#include <unistd.h>

union address {
    struct sockaddr any;
    struct sockaddr_in v4;
    struct sockaddr_in6 v6;
};

static socklen_t write_address(const struct martlet_datagram *envelope, union address *address) {
    memset(address, 0, sizeof *address);
    if (envelope->address_high == 0 && envelope->address_low >> 32 == 0xFFFF) {
        address->v4.sin_family = AF_INET;
        address->v4.sin_port = htons(envelope->port);
        address->v4.sin_addr.s_addr = htonl((uint32_t)envelope->address_low);
        return sizeof address->v4;
    }
    uint64_t halves[2] = {htobe64(envelope->address_high), htobe64(envelope->address_low)};
    address->v6.sin6_family = AF_INET6;
    address->v6.sin6_port = htons(envelope->port);
    address->v6.sin6_scope_id = envelope->scope;
    memcpy(&address->v6.sin6_addr, halves, sizeof halves);
    return sizeof address->v6;
}

static struct martlet_datagram read_address(const union address *address) {
    if (address->any.sa_family == AF_INET)
        return (struct martlet_datagram){
            .address_low = 0xFFFF00000000 | ntohl(address->v4.sin_addr.s_addr), .port = ntohs(address->v4.sin_port)};
    uint64_t halves[2];
    memcpy(halves, &address->v6.sin6_addr, sizeof halves);
    return (struct martlet_datagram){
        .address_high = be64toh(halves[0]),
        .address_low = be64toh(halves[1]),
        .scope = address->v6.sin6_scope_id,
        .port = ntohs(address->v6.sin6_port)};
}

int martlet_bind_udp(struct martlet_datagram *place) {
    union address address;
    socklen_t size = write_address(place, &address);
    int descriptor = socket(address.any.sa_family, SOCK_DGRAM | SOCK_NONBLOCK | SOCK_CLOEXEC, 0);
    if (descriptor < 0) return -errno;
    /* Room for a burst of about two thousand small datagrams; without the privilege the default stays. */
    int on = 1, room = 1 << 20;
    (void)setsockopt(descriptor, SOL_SOCKET, SO_RCVBUFFORCE, &room, sizeof room);
    if ((address.any.sa_family == AF_INET6 && setsockopt(descriptor, IPPROTO_IPV6, IPV6_V6ONLY, &on, sizeof on) != 0) ||
        bind(descriptor, &address.any, size) != 0 || getsockname(descriptor, &address.any, &size) != 0) {
        int error = errno;
        close(descriptor);
        return -error;
    }
    place->port = read_address(&address).port;
    return descriptor;
}

int martlet_receive_datagrams(int socket, struct martlet_datagram *envelopes, int count, uint8_t *payloads,
                              uint16_t stride) {
    struct mmsghdr messages[MARTLET_DATAGRAMS_MAX];
    struct iovec parts[MARTLET_DATAGRAMS_MAX];
    union address addresses[MARTLET_DATAGRAMS_MAX];
    if (count > MARTLET_DATAGRAMS_MAX) count = MARTLET_DATAGRAMS_MAX;
    for (int i = 0; i < count; i++) {
        parts[i] = (struct iovec){.iov_base = payloads + i * stride, .iov_len = stride};
        messages[i].msg_hdr = (struct msghdr){
            .msg_name = &addresses[i], .msg_namelen = sizeof addresses[i], .msg_iov = &parts[i], .msg_iovlen = 1};
    }
    int received = recvmmsg(socket, messages, (unsigned)count, MSG_DONTWAIT, NULL);
    if (received < 0) return -errno;
    for (int i = 0; i < received; i++) {
        envelopes[i] = read_address(&addresses[i]);
        envelopes[i].size = (uint16_t)messages[i].msg_len;
    }
    return received;
}

void martlet_send_datagrams(int socket, const struct martlet_datagram *envelopes, int count, const uint8_t *payloads,
                            uint16_t stride) {
    struct mmsghdr messages[MARTLET_DATAGRAMS_MAX];
    struct iovec parts[MARTLET_DATAGRAMS_MAX];
    union address addresses[MARTLET_DATAGRAMS_MAX];
    int used = 0;
    for (int i = 0; i < count && i < MARTLET_DATAGRAMS_MAX; i++) {
        if (envelopes[i].size == 0) continue;
        parts[used] = (struct iovec){.iov_base = (void *)(payloads + i * stride), .iov_len = envelopes[i].size};
        messages[used].msg_hdr = (struct msghdr){
            .msg_name = &addresses[used],
            .msg_namelen = write_address(&envelopes[i], &addresses[used]),
            .msg_iov = &parts[used],
            .msg_iovlen = 1};
        used++;
    }
    for (int next = 0; next < used;) {
        int sent = sendmmsg(socket, messages + next, (unsigned)(used - next), MSG_DONTWAIT);
        next += sent > 0 ? sent : 1;
    }
}
