internal import Glibc
internal import Synchronization

/// The system's time zone database (tzdata), taken as a constant table: each zone is read once, when it is first named.
extension TimeZoneRules {
    /// The places of the database, in the order in which they are searched. The second is that of NixOS.
    private static let directories = Mutex(["/usr/share/zoneinfo", "/etc/zoneinfo"])
    /// The largest zone has 4 KiB.
    private static let fileBytesMax = 64 << 10
    /// Bounded by the database, since a file has only one valid spelling and unknown names are not kept.
    private static let loaded = Mutex<TextMap<TimeZoneRules>>(["UTC": .utc])

    /// Adds a database for the zones that the system's lacks.
    package static func addDatabase(at directory: String) { Self.directories.withLock { $0.append(directory) } }

    /// Returns the zone with an IANA name such as `Europe/Berlin`; nil if there is none. The name may be untrusted.
    package static func named(_ name: String) -> TimeZoneRules? {
        if let zone = Self.loaded.withLock({ $0[name] }) { return zone }
        guard Self.isName(name) else { return nil }
        let paths = Self.directories.withLock { $0 }.map { "\($0)/\(name)" }
        guard let path = paths.first(where: { access($0, R_OK) == 0 }), let file = fopen(path, "re") else { return nil }
        defer { fclose(file) }
        var bytes = [UInt8](repeating: 0, count: Self.fileBytesMax)
        let count = fread(&bytes, 1, Self.fileBytesMax, file)
        guard let zone = TimeZoneRules(tzif: Array(bytes.prefix(Int(count)))) else { return nil }
        Self.loaded.withLock { $0[name] = zone }
        return zone
    }

    /// Each part of a zone's name begins with a capital. That rules out `..`, and `localtime` and `right/` as well.
    private static func isName(_ name: String) -> Bool {
        let capitals = UInt8(ascii: "A")...UInt8(ascii: "Z")
        return name.utf8.split(separator: UInt8(ascii: "/"), omittingEmptySubsequences: false).allSatisfy { part in
            capitals.contains(part.first ?? 0) && !part.contains(0)
        }
    }
}
