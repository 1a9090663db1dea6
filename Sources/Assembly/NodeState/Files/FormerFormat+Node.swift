internal import FoundationEssentials
internal import Identity
internal import Linux
package import StateFiles
internal import Supervision

/// An entry of a list that data format 1 keeps as one line.
package protocol LineValue: StateEntry {
    /// Returns nil for a damaged line.
    init?(line: String)
    var line: String { get }
}

/// A value that data format 1 keeps with one field on each line.
package protocol LinesValue: StateValue {
    /// Returns nil for damaged lines.
    init?(lines: [String])
    var lines: [String] { get }
}

extension ClusterLayout {
    /// The content of `node-flags` in data format 2. A program of format 1 refuses the first flag. If it found no
    /// settings, it would start a new cluster.
    package static let fence = Array("--data-format=2\n--role=single\n".utf8)

    /// True if a data directory has the `fence`.
    package static func hasFence(_ directory: String) -> Bool {
        let path = "\(directory)/\(Self.formerSettingsName)"
        // A process without root may not read settings, and its helper would log each attempt.
        return (try? FileStatus(path))?.size == Int64(Self.fence.count) && (try? Files.read(path)) == Self.fence
    }

    /// True for the data directory of a node that a program of data format 1 has set up, and for a new local node of
    /// such a host, which that program must be able to start with the others.
    package static func hasFormerFormat(_ directory: String) -> Bool {
        func hasSettings(_ name: String) -> Bool {
            Files.exists("\(directory)/\(name)") || Files.exists("\(directory)/\(name).spare")
        }
        if hasSettings(Self.settingsName) { return false }
        if hasSettings(Self.formerSettingsName) { return !Self.hasFence(directory) }
        return Self.host(of: directory).map(Self.hasFormerFormat) ?? false
    }
}

extension FormerFormat {
    /// Returns a format of lines. One that lacks its end, or has the remains of a header, is damaged.
    package static func lines(
        decode: @escaping @Sendable ([String]) -> Value?,
        encode: @escaping @Sendable (Value) -> [String]
    ) -> Self {
        Self { text in
            let hasHeader = text.hasPrefix("#") || text.contains(" martlet-state ")
            guard text.isEmpty || text.hasSuffix("\n"), !hasHeader, !text.contains("\0") else { return nil }
            return decode(text.parts("\n"))
        } encode: { value in
            encode(value).map { $0 + "\n" }.joined()
        }
    }

    /// The same format, below a line with its SHA-256.
    package var checked: Self {
        @Sendable func framed(_ text: String) -> String { "# sha256 \(HashName.sha256(text))\n\(text)" }
        return Self { whole in
            let text = whole.cut(at: "\n").tail ?? ""
            return whole == framed(text) ? self.decode(text) : nil
        } encode: { value in
            framed(try self.encode(value))
        }
    }
}

extension FormerFormat where Value: StateValue {
    /// The present content without its header, which is JSON for most values.
    package static var bare: Self {
        Self(decode: { try? Value(decoding: Array($0.utf8)) }) { String(decoding: try $0.encoded(), as: UTF8.self) }
    }
}

extension FormerFormat where Value: LinesValue {
    /// One line for each field.
    package static var fields: Self { .lines(decode: { Value(lines: $0) }, encode: { $0.lines }) }
}

extension FormerFormat {
    /// Returns the format with one line for each entry.
    package static func list<Entry: LineValue>() -> Self where Value == [Entry] {
        .lines(decode: { [Entry](lines: $0) }, encode: { $0.map(\.line) })
    }
}

extension Array where Element: LineValue {
    /// Returns nil if a line is damaged.
    package init?(lines: [String]) {
        self = lines.compactMap(Element.init(line:))
        guard self.count == lines.count else { return nil }
    }
}

extension String: LineValue {
    package init(line: String) { self = line }

    package var line: String { self }
}

extension KnownMember: LineValue {
    package init?(line: String) {
        let (name, url) = line.cut(at: " ")
        guard let url else { return nil }
        self.init(name: name, url: url)
    }

    package var line: String { "\(self.name) \(self.url)" }
}

extension KubeconfigOwner: LineValue {
    package init?(line: String) {
        let fields = line.split(separator: " ", maxSplits: 2)
        guard fields.count == 3, let user = UInt32(fields[0]), let group = UInt32(fields[1]) else { return nil }
        self.init(path: String(fields[2]), user: user, group: group)
    }

    package var line: String { "\(self.user) \(self.group) \(self.path)" }
}

extension KernelSetting: LineValue {
    package init?(line: String) {
        let (path, value) = line.cut(at: " ")
        guard let value else { return nil }
        self.init(path: path, value: value)
    }

    package var line: String { "\(self.path) \(self.value)" }
}

extension BackupEntry: LineValue {
    package init?(line: String) {
        let words = line.parts(" ")
        guard words.count == 5, let seconds = Int64(words[1]), let size = Int64(words[2]),
            let revision = Int64(words[3]), let fingerprint = UInt64(words[4])
        else { return nil }
        self.init(
            name: words[0],
            seconds: seconds,
            sizeBytes: size,
            revision: revision,
            volumesFingerprint: fingerprint
        )
    }

    package var line: String {
        "\(self.name) \(self.seconds) \(self.sizeBytes) \(self.revision) \(self.volumesFingerprint)"
    }
}

extension StuckPod: LineValue {
    package init?(line: String) {
        let fields = line.split(separator: "\t", maxSplits: 2).map(String.init)
        guard fields.count == 3, let seconds = Int64(fields[1]) else { return nil }
        self.init(name: fields[0], activity: fields[2], seconds: seconds)
    }

    /// An activity may name a host path.
    package var line: String { "\(self.name)\t\(self.seconds)\t\(self.activity.replacing("\n", with: " "))" }
}

extension ComponentRecord.Entry: LineValue {
    package init?(line: String) {
        let fields = line.split(separator: "\t", maxSplits: 2, omittingEmptySubsequences: false).map(String.init)
        guard fields.count == 3 else { return nil }
        self.init(name: fields[0], startNanoseconds: Int64(fields[1]), lastFailure: fields[2].nonEmpty)
    }

    package var line: String {
        let failure = (self.lastFailure ?? "").replacing("\n", with: " ")
        return "\(self.name)\t\(self.startNanoseconds?.description ?? "")\t\(failure)"
    }
}

extension FileRecord: LinesValue {
    package init?(lines: [String]) {
        guard lines.count >= 2, let time = Int64(lines[0]) else { return nil }
        self.init(time: time, path: lines[1], keyFile: lines.dropFirst(2).first)
    }

    package var lines: [String] { ["\(self.time)", self.path, self.keyFile].compactMap(\.self) }
}

extension DiskRecord: LinesValue {
    package init?(lines: [String]) {
        guard lines.count >= 2 else { return nil }
        self.init(directory: lines[0], mountPoint: lines[1], isWithoutDisk: lines.count > 2)
    }

    package var lines: [String] { [self.directory, self.mountPoint] + (self.isWithoutDisk ? ["without-disk"] : []) }
}

extension StoreOpening: LinesValue {
    package init?(lines: [String]) {
        self.init(
            clusterID: lines.first.flatMap { UInt64($0) },
            rebuiltAt: lines.dropFirst().first.flatMap { Int64($0) }
        )
    }

    package var lines: [String] { [self.clusterID?.description ?? "-", self.rebuiltAt?.description ?? "-"] }
}
