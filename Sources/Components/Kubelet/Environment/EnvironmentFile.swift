internal import Core
internal import KubernetesAPI

/// A file of lines like `NAME='value'` in a pod's volume, from which `fileKeyRef` takes variables (KEP-3721).
///
/// A value may span lines, and nothing in it is expanded. Errors never quote the file, which may hold secrets.
struct EnvironmentFile: Sendable {
    /// The place of a file in a pod.
    struct Place: Hashable, Sendable {
        let volume: String
        let path: [UInt8]

        init(_ selector: CoreV1.FileKeySelector) {
            self.volume = selector.volumeName
            self.path = Array(selector.path.utf8)
        }
    }

    /// The limit on all files of one container together.
    static let bytesMax = 1 << 20

    /// The path on the host, for messages.
    let path: String
    private var values: TextMap<String> = [:]
    /// The first syntax error. The variables before it are still valid.
    private var problem: String?

    init(_ bytes: [UInt8], path: String) {
        self.path = path
        // Even an empty line takes 64 bytes here, which are not charged to the pod.
        let linesMax = 32_768
        let lines = bytes.split(separator: UInt8(ascii: "\n"), maxSplits: linesMax, omittingEmptySubsequences: false)
        guard lines.dropFirst(linesMax).allSatisfy(\.isEmpty) else {
            self.problem = "the file has more than \(linesMax) lines"
            return
        }
        var rest = lines.map { $0.last == UInt8(ascii: "\r") ? $0.dropLast() : $0 }[...]
        while self.problem == nil, let line = rest.popFirst()?.drop(while: Self.isBlank) {
            let number = rest.startIndex
            guard !Self.isComment(line), !self.assign(line, continuedIn: &rest) else { continue }
            self.problem = "line \(number) is not of the form NAME='value'"
        }
    }

    /// Returns a variable's value; nil if it is missing or empty.
    func value(of name: String) throws(StartFailure) -> String? {
        if let value = self.values[name] { return value.isEmpty ? nil : value }
        if let problem = self.problem { throw Self.failure(problem) }
        return nil
    }

    /// Reads the files that a container's variables refer to.
    /// - Parameter volumes: the host paths of the pod's volumes, by name.
    static func read(_ selectors: [CoreV1.FileKeySelector], volumes: [String: String]) async throws(StartFailure)
        -> [Place: EnvironmentFile]
    {
        var files: [Place: EnvironmentFile] = [:]
        var room = Self.bytesMax
        for selector in selectors where files[Place(selector)] == nil {
            guard let volume = volumes[selector.volumeName] else { continue }
            do {
                let (file, size) = try await TenantDirectory.with(volume) { [room] directory in
                    let bytes = try directory.read(selector.path, upTo: room)
                    return (EnvironmentFile(bytes, path: "\(volume)/\(selector.path)"), bytes.count)
                }
                room -= size
                files[Place(selector)] = file
            } catch {
                throw Self.failure("\(error)")
            }
        }
        return files
    }

    private static func failure(_ cause: String) -> StartFailure {
        StartFailure(.config, "couldn't parse env file: \(cause)")
    }

    /// Takes one assignment, unless the name has a value already.
    /// - Returns: false if it is malformed.
    private mutating func assign(_ line: ArraySlice<UInt8>, continuedIn rest: inout ArraySlice<ArraySlice<UInt8>>)
        -> Bool
    {
        let quote = UInt8(ascii: "'")
        let name = line.prefix { $0 != UInt8(ascii: "=") }
        var text = line.dropFirst(name.count + 1)
        guard let last = name.last, !Self.isBlank(last), let first = text.popFirst() else { return false }
        var value: [UInt8] = []
        // As in a shell, a blank after the equals sign ends an empty value.
        if !Self.isBlank(first) {
            guard first == quote else { return false }
            while !text.contains(quote) {
                guard let next = rest.popFirst() else { return false }
                value += text + [UInt8(ascii: "\n")]
                text = next
            }
            let end = text.prefix { $0 != quote }
            guard Self.isComment(text.dropFirst(end.count + 1).drop(while: Self.isBlank)) else { return false }
            value += end
        }
        let key = String(decoding: name, as: UTF8.self)
        if self.values[key] == nil { self.values[key] = String(decoding: value, as: UTF8.self) }
        return true
    }

    private static func isBlank(_ byte: UInt8) -> Bool { byte == UInt8(ascii: " ") || byte == UInt8(ascii: "\t") }

    private static func isComment(_ text: ArraySlice<UInt8>) -> Bool { text.isEmpty || text.first == UInt8(ascii: "#") }
}
