internal import Core
internal import Glibc

/// Finds the machine's own name and address.
package enum NodeAddress {
    /// 192.0.2.1 is for documentation (RFC 5737): no machine has it, so it is reached by the default route.
    static let elsewhere = IPAddress(ipv4Number: 0xC000_0201)

    /// The address that packets to other machines leave with; of a machine without a way out its first that others may
    /// reach; else 127.0.0.1.
    package static func detect() -> String {
        Self.address(towards: Self.elsewhere) ?? Self.firstInterfaceAddress() ?? "127.0.0.1"
    }

    /// True if an address is global unicast, and so reachable by pods and other machines: not loopback or link-local.
    static func isReachable(_ address: String) -> Bool { IPAddress(address)?.isGlobalUnicast == true }

    /// The machine's name, in lower case, as node names are.
    package static func hostName() -> String {
        var buffer = [UInt8](repeating: 0, count: 256)
        let result = buffer.withUnsafeMutableBytes { raw in
            raw.bindMemory(to: CChar.self).baseAddress.map { gethostname($0, raw.count - 1) } ?? -1
        }
        guard result == 0 else { return "localhost" }
        let name = String(decoding: buffer.prefix { $0 != 0 }, as: UTF8.self).lowercased()
        return name.isEmpty ? "localhost" : name
    }

    /// The source address of packets to an IPv4 address.
    ///
    /// A datagram socket that is connected has an address of its own, and nothing is sent.
    static func address(towards destination: IPAddress) -> String? {
        let descriptor = socket(AF_INET, Int32(SOCK_DGRAM.rawValue), 0)
        guard descriptor >= 0 else { return nil }
        defer { close(descriptor) }
        var remote = sockaddr_in()
        remote.sin_family = sa_family_t(AF_INET)
        remote.sin_port = UInt16(53).bigEndian
        remote.sin_addr.s_addr = destination.bytes.reduce(0 as UInt32) { $0 << 8 | UInt32($1) }.bigEndian
        let size = socklen_t(MemoryLayout<sockaddr_in>.size)
        let connected = withUnsafePointer(to: &remote) { pointer in
            pointer.withMemoryRebound(to: sockaddr.self, capacity: 1) { connect(descriptor, $0, size) }
        }
        guard connected == 0 else { return nil }
        var local = sockaddr_in()
        var length = size
        let named = withUnsafeMutablePointer(to: &local) { pointer in
            pointer.withMemoryRebound(to: sockaddr.self, capacity: 1) { getsockname(descriptor, $0, &length) }
        }
        return named == 0 ? Self.text(local.sin_addr).flatMap { Self.isReachable($0) ? $0 : nil } : nil
    }

    private static func firstInterfaceAddress() -> String? {
        var list: UnsafeMutablePointer<ifaddrs>?
        guard getifaddrs(&list) == 0 else { return nil }
        defer { freeifaddrs(list) }
        var next = list
        while let entry = next?.pointee {
            next = entry.ifa_next
            guard let address = entry.ifa_addr, address.pointee.sa_family == sa_family_t(AF_INET) else { continue }
            let text = address.withMemoryRebound(to: sockaddr_in.self, capacity: 1) { Self.text($0.pointee.sin_addr) }
            if let text, Self.isReachable(text) { return text }
        }
        return nil
    }

    private static func text(_ address: in_addr) -> String? {
        let number = UInt32(bigEndian: address.s_addr)
        guard number != 0 else { return nil }
        return IPAddress(ipv4Number: number).description
    }
}
