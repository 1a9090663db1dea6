/// Finds single strings in a container's OCI configuration.
///
/// The shim needs three of them, and a JSON parser would be most of it. So this looks for the key and takes the plain
/// string behind it: neither ids nor names of groups have characters that JSON escapes.
enum BundleConfiguration {
    /// The id of the pod that the container belongs to, if the bytes hold the annotation.
    static func sandboxID(in bytes: [UInt8]) -> String? { self.string("io.kubernetes.cri.sandbox-id", in: bytes) }

    /// True if `cgroupsPath` has systemd's form `slice:prefix:name`: then systemd must create the cgroup.
    static func hasSystemdCgroup(in bytes: [UInt8]) -> Bool {
        let parts = self.string("cgroupsPath", in: bytes)?.split(separator: ":", omittingEmptySubsequences: false) ?? []
        return parts.count == 3 && parts[0].hasSuffix(".slice")
    }

    /// True if the configuration may have a user namespace.
    static func mapsUsers(in bytes: [UInt8]) -> Bool { self.end(of: Array("\"uidMappings\"".utf8), in: bytes) != nil }

    private static func string(_ name: String, in bytes: [UInt8]) -> String? {
        guard let end = self.end(of: Array("\"\(name)\"".utf8), in: bytes) else { return nil }
        var rest = bytes[end...].drop(while: Self.isSpace)
        guard rest.popFirst() == UInt8(ascii: ":") else { return nil }
        rest = rest.drop(while: Self.isSpace)
        guard rest.popFirst() == UInt8(ascii: "\"") else { return nil }
        let value = rest.prefix { $0 != UInt8(ascii: "\"") && $0 != UInt8(ascii: "\\") }
        guard !value.isEmpty, value.endIndex < bytes.endIndex, bytes[value.endIndex] == UInt8(ascii: "\"") else {
            return nil
        }
        return String(decoding: value, as: UTF8.self)
    }

    private static func isSpace(_ byte: UInt8) -> Bool { byte == 0x20 || (0x09...0x0d).contains(byte) }

    private static func end(of key: [UInt8], in bytes: [UInt8]) -> Int? {
        guard bytes.count >= key.count else { return nil }
        for start in 0...(bytes.count - key.count) where bytes[start] == key[0] {
            if bytes[start..<(start + key.count)].elementsEqual(key) { return start + key.count }
        }
        return nil
    }
}
