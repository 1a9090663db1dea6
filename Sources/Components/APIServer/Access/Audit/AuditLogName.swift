internal import Core
internal import KubernetesAPI

/// The names of an audit log's rotated files, as in Kubernetes: `audit-2024-01-02T03-04-05.678.log` for `audit.log`.
package struct AuditLogName: Sendable {
    /// The part of the path before the file's name.
    let directory: String
    private let prefix: String
    private let suffix: String

    /// - Parameter path: the path of the current log.
    package init(_ path: String) {
        let name = path.split(separator: "/").last ?? path[...]
        let dot = name.dropFirst().lastIndex(of: ".") ?? path.endIndex
        self.directory = String(path[..<name.startIndex])
        self.prefix = path[..<dot] + "-"
        self.suffix = String(path[dot...])
    }

    /// Returns the path of the file that is rotated at a time.
    func rotated(at now: Instant) -> String {
        let millis = String(Int(now.nanosecondOfSecond) / 1_000_000 + 1_000).dropFirst()
        return "\(self.prefix)\(Self.text(now)).\(millis)\(self.suffix)"
    }

    /// Returns the time in the path of a rotated file; nil for any other file, such as `audit-policy.log`.
    package func time(ofRotated path: String) -> String? {
        guard path.hasPrefix(self.prefix), path.hasSuffix(self.suffix) else { return nil }
        let time = String(
            decoding: path.utf8.dropFirst(self.prefix.utf8.count).dropLast(self.suffix.utf8.count),
            as: UTF8.self
        )
        let shape = time.utf8.map { (UInt8(ascii: "0")...UInt8(ascii: "9")).contains($0) ? UInt8(ascii: "0") : $0 }
        return shape.elementsEqual("0000-00-00T00-00-00.000".utf8) ? time : nil
    }

    /// Returns a time as it stands in a name, in whole seconds.
    static func text(_ time: Instant) -> String {
        String(TimeText.encode(seconds: time.secondsSinceEpoch).dropLast()).replacing(":", with: "-")
    }
}
