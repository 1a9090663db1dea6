internal import Core
internal import Linux

/// The address allocations of one network, in the files and under the lock of CNI's `host-local` plugin, so that each
/// can release what the other has reserved. Its calls block.
///
/// A file is named after its address and holds its owner. `last_reserved_ip.N` has the latest address of range N.
struct HostLocalStore {
    let directory: String

    /// Reserves an address in each range: the next free one after the latest, so that none is reused soon.
    /// After a failure, `release` gives back what was reserved.
    func reserve(in ranges: [CIDR], for sandboxID: String) throws -> [CIDR] {
        try self.locked { try ranges.indices.map { try self.reserve(in: ranges[$0], number: $0, for: sandboxID) } }
    }

    /// Releases a sandbox's addresses. Unless it owns exactly the `expected` ones, all files are searched.
    func release(_ sandboxID: String, expected: [String]) throws {
        func isOwned(_ name: String) -> Bool { Files.line("\(self.directory)/\(name)") == Self.owner(sandboxID) }
        try self.locked {
            let isKnown = !expected.isEmpty && expected.allSatisfy(isOwned)
            for name in isKnown ? expected : try Files.names(in: self.directory).filter(isOwned) {
                try Files.remove("\(self.directory)/\(name)")
            }
        }
    }

    private static func owner(_ sandboxID: String) -> String { "\(sandboxID)\r\n\(NetworkPlugins.interface)" }

    private func locked<Result>(_ body: () throws -> Result) throws -> Result {
        try Files.makeDirectories(self.directory)
        let lock = try Descriptor(path: self.directory + "/lock", [.readOnly, .create])
        defer { withExtendedLifetime(lock) {} }
        try lock.lockWaiting()
        return try body()
    }

    private func reserve(in range: CIDR, number: Int, for sandboxID: String) throws -> CIDR {
        let latestPath = "\(self.directory)/last_reserved_ip.\(number)"
        // The network's own address, the gateway and IPv4's broadcast address are left out.
        let first = 2
        let last = (1 << min(range.hostBits, 62)) - (range.family == .ipv4 ? 2 : 1)
        var index = Files.line(latestPath).flatMap { IPAddress($0) }.flatMap(range.index(of:)) ?? last
        for _ in stride(from: first, through: last, by: 1) {
            index = index < last ? max(index + 1, first) : first
            guard let address = range.address(at: index), !Files.exists("\(self.directory)/\(address)"),
                let network = CIDR(address: address, prefixLength: range.prefixLength)
            else { continue }
            // A file without its owner could never be released.
            let owner = Array(Self.owner(sandboxID).utf8)
            try Files.replace("\(self.directory)/\(address)", with: owner, mode: 0o644, durable: false)
            // ext4 would write a file that is truncated to the disk at once.
            try Files.remove(latestPath)
            try Files.write(Array(address.description.utf8), to: latestPath)
            return network
        }
        let span = [1, last].compactMap { range.address(at: $0)?.description }.joined(separator: "-")
        throw RuntimeError(
            .internal,
            "failed to allocate for range \(number): no IP addresses available in range set: \(span)"
        )
    }
}
