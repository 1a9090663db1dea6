internal import Core
internal import Documents
package import KubernetesClient
internal import Linux

/// `crashes/` in the data directory: the latest crash reports, and the `CrashHistory`.
package struct CrashDirectory {
    /// The number of reports beyond which the oldest are deleted.
    package static let reportsMax = 20

    package let path: String
    /// The build whose crashes the history counts. Another build may have fixed them, so it retries all objects.
    let build: String

    package init(path: String, build: String? = nil) {
        let size = try? Descriptor(path: Program.ownPath, .readOnly).size()
        self.path = path
        self.build = build ?? "\(ProgramVersion.text), \(size ?? 0) bytes"
    }

    private var historyPath: String { "\(self.path)/objects.json" }

    /// The paths of the reports, the oldest first.
    package var reports: [String] {
        ((try? Files.names(in: self.path)) ?? []).filter { $0.hasSuffix(".txt") }.sorted().map { "\(self.path)/\($0)" }
    }

    /// Writes a report, or writes it anew, and deletes the oldest ones.
    package func save(_ text: String, as name: String) throws {
        try Files.makeRestricted(self.path)
        // Old reports are deleted first to free disk space. This report is never deleted, even if the clock went back.
        let others = try Files.names(in: self.path).filter { $0.hasSuffix(".txt") && $0 != name }
        for old in others.sorted().dropLast(Self.reportsMax - 1) { try Files.remove("\(self.path)/\(old)") }
        try Files.replace("\(self.path)/\(name)", with: Array(text.utf8))
    }

    /// The saved history; an empty one if there is none of this build.
    package func history() throws -> CrashHistory {
        guard Files.exists(self.historyPath) else { return CrashHistory() }
        let saved = try YAMLReader.value(Files.read(self.historyPath))
        guard saved["build"]?.string == self.build else { return CrashHistory() }
        let entries = (saved["objects"]?.array ?? []).compactMap { entry -> CrashHistory.Entry? in
            guard let suspect = CrashSuspect(fields: entry["object"]?.array?.compactMap(\.string) ?? []),
                let count = entry["crashes"]?.integer, let time = entry["unixNanoseconds"]?.integer
            else { return nil }
            return .init(suspect: suspect, count: Int(count), time: Instant(nanosecondsSinceEpoch: time))
        }
        return CrashHistory(entries: entries)
    }

    package func save(_ history: CrashHistory) throws {
        let objects = history.entries.map { entry -> JSONValue in
            [
                "object": .array(entry.suspect.fields.map(JSONValue.string)),
                "crashes": .integer(Int64(entry.count)),
                "unixNanoseconds": .integer(entry.time.nanosecondsSinceEpoch),
            ]
        }
        let saved: JSONValue = ["build": .string(self.build), "objects": .array(objects)]
        try Files.makeRestricted(self.path)
        try Files.replace(self.historyPath, with: saved.encoded)
    }
}
