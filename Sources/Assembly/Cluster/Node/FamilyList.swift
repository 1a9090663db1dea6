internal import Core

/// Flags with one value per IP family, separated by a comma, the primary family's first.
package enum FamilyList {
    /// Parses CIDR ranges that are separated by a comma, at most one of each IP family. The error names the flag.
    package static func ranges(_ text: String, flag: String) throws(BootstrapError) -> [CIDR] {
        if let range = Self.parts(text).compactMap({ CIDR($0) }).first(where: { $0 != $0.masked }) {
            throw BootstrapError(.badOption, "\(flag) \(range) has host bits set: did you mean \(range.masked)?")
        }
        let ranges = Self.parts(text).compactMap(CIDR.init(network:))
        guard Set(ranges.map(\.family)).count == Self.parts(text).count else {
            throw BootstrapError(.badOption, "\(flag) \(text) is not a CIDR, or one of IPv4 and one of IPv6")
        }
        return ranges
    }

    static func addresses(_ text: String, flag: String) throws(BootstrapError) -> [IPAddress] {
        let addresses = Self.parts(text).compactMap { IPAddress(keepingMapped: $0) }.filter { !$0.isMapped }
        guard Set(addresses.map(\.family)).count == Self.parts(text).count else {
            throw BootstrapError(.badOption, "\(flag) \(text) is not an IP address, or one of IPv4 and one of IPv6")
        }
        return addresses
    }

    static func text(_ values: [some CustomStringConvertible]) -> String {
        values.map(\.description).joined(separator: ",")
    }

    private static func parts(_ text: String) -> [String] {
        text.split(separator: ",", omittingEmptySubsequences: false).map { String($0.trimmingPrefix(" ")) }
    }
}
