internal import CLinux
internal import Glibc

/// A netlink(7) client that queries links, addresses and nftables rules without starting a process.
package enum Netlink {
    /// A netlink protocol family.
    package enum Family: Sendable {
        /// rtnetlink(7).
        case route
        case netfilter

        fileprivate var number: Int32 {
            switch self {
            case .route: NETLINK_ROUTE
            case .netfilter: NETLINK_NETFILTER
            }
        }
    }

    private static let headerBytes = MemoryLayout<nlmsghdr>.size
    /// The receive buffer's size. The kernel sends a dump in parts of at most 32 KiB.
    private static let bufferBytes = 65_536
    private static let attemptsMax = 5

    /// Sends a request and returns the payload of each reply: the family's fixed header, then attributes.
    /// - Parameters:
    ///   - isDump: all objects are asked for; otherwise there is one answer.
    ///   - body: the request's own fixed part and attributes.
    package static func ask(
        _ family: Family,
        type: some NetlinkConstant,
        isDump: Bool = true,
        _ body: [UInt8]
    ) throws(SyscallError) -> [ArraySlice<UInt8>] {
        for _ in 0..<Self.attemptsMax {
            let flags = isDump ? NLM_F_DUMP : 0
            if let answers = try Self.attempt(family, type: type, flags: flags, body: body) { return answers }
        }
        throw SyscallError(call: "recv", object: "netlink", errno: EINTR)
    }

    /// Sends a request that changes something, and returns once the kernel has acknowledged it.
    static func change(_ family: Family, type: some NetlinkConstant, flags: Int32 = 0, _ body: [UInt8])
        throws(SyscallError)
    {
        _ = try Self.attempt(family, type: type, flags: flags | NLM_F_ACK, body: body)
    }

    /// Hands each payload of a dump to `visit` as it comes, for dumps too long to keep.
    /// - Returns: false if the objects changed meanwhile, so that some may have been left out or reported twice.
    @discardableResult
    package static func scan(
        _ family: Family,
        type: some NetlinkConstant,
        body: [UInt8],
        visit: (ArraySlice<UInt8>) -> Void
    ) throws(SyscallError) -> Bool {
        let socket = try Self.open(family)
        try Self.transmit(Self.message(type: type, flags: NLM_F_DUMP, body: body), to: socket)
        var isConsistent = true
        while true {
            var rest = try Self.receive(from: socket)[...]
            while let (kind, flags, content) = Self.next(&rest) {
                if flags & NLM_F_DUMP_INTR != 0 { isConsistent = false }
                guard kind != NLMSG_DONE, kind != NLMSG_ERROR else {
                    try Self.check(content)
                    return isConsistent
                }
                visit(content)
            }
        }
    }

    /// A socket that stays open between requests, because closing a netfilter socket waits for an RCU grace period
    /// after a transaction that deleted something. Use it from one task at a time.
    package final class Channel {
        private let socket: Descriptor

        /// Opens the socket.
        package init(_ family: Family) throws(SyscallError) {
            self.socket = try Netlink.open(family)
            // An error does not repeat its request.
            var one: Int32 = 1
            setsockopt(self.socket.number, SOL_NETLINK, NETLINK_CAP_ACK, &one, socklen_t(MemoryLayout<Int32>.size))
        }

        /// Opens an rtnetlink socket of the network namespace that a file holds.
        init(networkNamespace path: String) throws(SyscallError) {
            let number = try checked(martlet_open_route_socket(path), call: "setns", object: path)
            self.socket = Descriptor(takingOwnership: number)
        }

        /// Sends whole messages, none of them a dump, in one datagram, as a batch of nfnetlink must be.
        /// - Returns: the payloads of the answers.
        /// - Throws: the first error that the kernel answers; `EMSGSIZE` for a datagram beyond `net.core.wmem_max` in a
        ///   user namespace.
        @discardableResult
        package func submit(_ messages: [UInt8]) throws(SyscallError) -> [ArraySlice<UInt8>] {
            var size = Int32(clamping: messages.count + Netlink.bufferBytes)
            let length = socklen_t(MemoryLayout<Int32>.size)
            if setsockopt(self.socket.number, SOL_SOCKET, SO_SNDBUFFORCE, &size, length) != 0 {
                setsockopt(self.socket.number, SOL_SOCKET, SO_SNDBUF, &size, length)
            }
            try Netlink.transmit(messages, to: self.socket)
            // The kernel has done the work when `send` returns. All answers are read: none is left for the next.
            var answers: [ArraySlice<UInt8>] = []
            var failure: SyscallError?
            while true {
                var rest: ArraySlice<UInt8>
                do throws(SyscallError) {
                    rest = try Netlink.receive(from: self.socket, flags: Int32(MSG_DONTWAIT))[...]
                } catch {
                    if error.wouldBlock { break }
                    // The kernel sent more errors than the socket's buffer holds.
                    guard error.errno == ENOBUFS else { throw error }
                    failure = failure ?? error
                    continue
                }
                while let (kind, _, content) = Netlink.next(&rest) {
                    do throws(SyscallError) {
                        if kind == NLMSG_ERROR { try Netlink.check(content) } else { answers.append(content) }
                    } catch {
                        failure = failure ?? error
                    }
                }
            }
            if let failure { throw failure }
            return answers
        }
    }

    /// A request with its header.
    package static func message(type: some NetlinkConstant, flags: Int32 = 0, body: [UInt8]) -> [UInt8] {
        let header =
            Self.bytes(UInt32(Self.headerBytes + body.count)) + Self.bytes(type.netlinkValue)
            + Self.bytes(UInt16(NLM_F_REQUEST | flags)) + [UInt8](repeating: 0, count: 8)
        return header + body
    }

    private static func transmit(_ message: [UInt8], to socket: Descriptor) throws(SyscallError) {
        guard send(socket.number, message, message.count, 0) == message.count else {
            throw SyscallError(call: "send", object: "netlink", errno: errno)
        }
    }

    /// Throws the error that a final message begins with, unless it is zero.
    private static func check(_ content: ArraySlice<UInt8>) throws(SyscallError) {
        let number = Int32(bitPattern: Self.number(content.prefix(4)))
        if number < 0 { throw SyscallError(call: "recv", object: "netlink", errno: 0 &- number) }
    }

    /// Sends a request once, on its own socket so that replies cannot mix. Returns nil if a dump was interrupted.
    private static func attempt(
        _ family: Family,
        type: some NetlinkConstant,
        flags: Int32,
        body: [UInt8]
    ) throws(SyscallError) -> [ArraySlice<UInt8>]? {
        let socket = try Self.open(family)
        try Self.transmit(Self.message(type: type, flags: flags, body: body), to: socket)
        var answers: [ArraySlice<UInt8>] = []
        while true {
            var rest = try Self.receive(from: socket)[...]
            while let (kind, flags, content) = Self.next(&rest) {
                if flags & NLM_F_DUMP_INTR != 0 { return nil }
                if kind == NLMSG_DONE { return answers }
                if kind == NLMSG_ERROR {
                    try Self.check(content)
                    return answers
                }
                answers.append(content)
            }
            if flags != NLM_F_DUMP { return answers }
        }
    }

    private static func open(_ family: Family) throws(SyscallError) -> Descriptor {
        let number = socket(AF_NETLINK, Int32(SOCK_RAW.rawValue | SOCK_CLOEXEC.rawValue), family.number)
        guard number >= 0 else { throw SyscallError(call: "socket", object: "netlink", errno: errno) }
        // The kernel replies while it handles the request. A lost reply must not block for ever.
        var timeout = timeval(tv_sec: 1, tv_usec: 0)
        setsockopt(number, SOL_SOCKET, SO_RCVTIMEO, &timeout, socklen_t(MemoryLayout<timeval>.size))
        return Descriptor(takingOwnership: number)
    }

    private static func receive(from socket: Descriptor, flags: Int32 = 0) throws(SyscallError) -> [UInt8] {
        var failure: Int32 = 0
        let bytes = [UInt8](unsafeUninitializedCapacity: Self.bufferBytes) { buffer, count in
            let received = recv(socket.number, buffer.baseAddress, buffer.count, flags)
            if received < 0 { failure = errno }
            count = max(received, 0)
        }
        guard failure == 0 else { throw SyscallError(call: "recv", object: "netlink", errno: failure) }
        // A copy of the exact size, since answers keep their buffer.
        return bytes.withUnsafeBufferPointer { Array($0) }
    }

    /// Takes a message off the front; nil when there is none.
    private static func next(
        _ rest: inout ArraySlice<UInt8>
    ) -> (kind: Int32, flags: Int32, content: ArraySlice<UInt8>)? {
        guard rest.count >= Self.headerBytes else { return nil }
        let length = Int(Self.number(rest.prefix(4)))
        guard length >= Self.headerBytes, length <= rest.count else { return nil }
        let message = rest.prefix(length)
        rest = rest.dropFirst((length + 3) & ~3)
        return (
            Int32(Self.number(message.dropFirst(4).prefix(2))), Int32(Self.number(message.dropFirst(6).prefix(2))),
            message.dropFirst(Self.headerBytes)
        )
    }

    /// An attribute that holds a text.
    package static func attribute(_ type: some NetlinkConstant, _ text: String) -> [UInt8] {
        Self.attribute(type, bytes: Array(text.utf8) + [0])
    }

    /// An attribute that holds a number.
    package static func attribute(_ type: some NetlinkConstant, _ number: UInt32) -> [UInt8] {
        Self.attribute(type, bytes: Self.bytes(number))
    }

    /// An attribute that holds bytes, such as nested attributes.
    package static func attribute(_ type: some NetlinkConstant, bytes value: [UInt8]) -> [UInt8] {
        let bytes = Self.bytes(UInt16(4 + value.count)) + Self.bytes(type.netlinkValue) + value
        return bytes + [UInt8](repeating: 0, count: -bytes.count & 3)
    }

    /// Decodes a number in host byte order, which netlink uses for most numbers.
    package static func number(_ bytes: ArraySlice<UInt8>) -> UInt32 {
        bytes.reversed().reduce(0) { $0 << 8 | UInt32($1) }
    }

    /// Encodes a number in host byte order.
    package static func bytes(_ number: some FixedWidthInteger) -> [UInt8] {
        withUnsafeBytes(of: number) { Array($0) }
    }
}

/// The attributes in a netlink message: length, type, value, each padded to four bytes.
package struct NetlinkAttributes: Sequence, IteratorProtocol {
    /// The unread bytes.
    package private(set) var bytes: ArraySlice<UInt8>

    /// Creates an iterator over the attributes in `bytes`.
    package init(_ bytes: ArraySlice<UInt8>) { self.bytes = bytes }

    package mutating func next() -> (type: UInt16, value: ArraySlice<UInt8>)? {
        guard self.bytes.count >= 4 else { return nil }
        let length = Int(Netlink.number(self.bytes.prefix(2)))
        let type = UInt16(Netlink.number(self.bytes.dropFirst(2).prefix(2)))
        guard length >= 4, length <= self.bytes.count else { return nil }
        defer { self.bytes = self.bytes.dropFirst((length + 3) & ~3) }
        return (type & ~UInt16(NLA_F_NESTED | NLA_F_NET_BYTEORDER), self.bytes.prefix(length).dropFirst(4))
    }

    /// The value of the first attribute of a type.
    package func value(_ type: some NetlinkConstant) -> ArraySlice<UInt8>? {
        let type = type.netlinkValue
        return self.first { $0.type == type }?.value
    }

    /// The attributes within the first one of a type.
    package func nested(_ type: some NetlinkConstant) -> NetlinkAttributes? {
        self.value(type).map(NetlinkAttributes.init)
    }

    /// The text of the first attribute of a type.
    package func text(_ type: some NetlinkConstant) -> String? {
        self.value(type).map { String(decoding: $0.prefix { $0 != 0 }, as: UTF8.self) }
    }
}
