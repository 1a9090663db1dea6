internal import Linux
package import Reporting
package import StateFiles
internal import Synchronization

/// The way in which a state file is replaced.
package enum StateWriting: Sendable {
    /// The file survives a power cut. Its directory is made if it is missing.
    case durable
    /// The file is not synced, since its writer makes it anew.
    case volatile

    /// The answers of `hasFormerFormat` so far, by data directory.
    static let knownFormats = Mutex<[String: Bool]>([:])

    /// Volatile files report on a data disk that hangs, so their writers ask it only once. The format of a directory
    /// does not change while its node runs.
    fileprivate func hasFormerFormat(_ directory: String) -> Bool {
        guard self == .volatile else { return ClusterLayout.hasFormerFormat(directory) }
        let isFormer = Self.knownFormats.withLock { $0[directory] } ?? ClusterLayout.hasFormerFormat(directory)
        Self.knownFormats.withLock { $0[directory] = isFormer }
        return isFormer
    }

    /// Leaves a file alone that has these bytes, so that a node is idle, and starts on a full or read-only disk.
    fileprivate func replace(_ path: String, with bytes: [UInt8]) throws {
        guard (try? Files.read(path)) != bytes else { return }
        switch self {
        case .durable:
            if !Files.exists(Files.parent(path)) { try Files.makeDirectories(Files.parent(path)) }
            try Files.replace(path, with: bytes)
        case .volatile: try Files.replace(path, with: bytes, durable: false)
        }
    }
}

extension NodeStateFile {
    /// Refers to a file that programs of all versions on the machine share, and that therefore keeps its format.
    package init(shared path: String, _ format: FormerFormat<Value>, _ writing: StateWriting = .durable) {
        self.init(path: path, former: format) { try writing.replace($0, with: $1) }
    }

    /// Refers to a file of the node that has this data directory, whose format it follows.
    package init(
        _ path: String,
        of dataDirectory: String,
        formerly format: FormerFormat<Value>,
        _ writing: StateWriting = .durable
    ) {
        var format = format
        format.isInUse = { writing.hasFormerFormat(dataDirectory) }
        self.init(shared: path, format, writing)
    }

    /// The reason why the file cannot be used; nil if it is sound or missing, or not this user's to read.
    package var damage: String? {
        do {
            _ = try self.read()
            return nil
        } catch let error as SyscallError where [ErrorNumber.denied, ErrorNumber.notDirectory].contains(error.errno) {
            return nil
        } catch {
            return "\(error)"
        }
    }

    /// Returns the finding for a file that has `damage`.
    /// - Parameter consequence: a clause that says what goes wrong without the file.
    package func finding(so consequence: String) -> Finding? {
        guard let damage else { return nil }
        let paths = [self.path, self.path + ".damaged"].map(SuggestedCommand.quoted)
        let move = RemedyStep.run("mv \(paths.joined(separator: " "))")
        return Finding(.stateDamaged, consequence, cause: damage, steps: [move, .manual("restart the node")])
    }

    /// Throws that finding as a `BootstrapError`.
    package func check(so consequence: String) throws {
        if let finding = self.finding(so: consequence) { throw BootstrapError(.file, finding) }
    }
}

extension NodeStateFile where Value: RangeReplaceableCollection {
    /// Returns an empty list for a damaged file, too. That is only for a cache, or for a file whose damage is reported
    /// elsewhere, as by `ClusterLayout.damagedFiles`.
    package func readOrEmpty() -> Value { (try? self.read()) ?? Value() }

    /// Returns the list, which is empty if there is no file.
    /// - Throws: the finding of `check(so:)` for a damaged file.
    package func readOrRefuse(so consequence: String) throws -> Value {
        do {
            return try self.read() ?? Value()
        } catch {
            try self.check(so: consequence)
            throw error
        }
    }

    /// Writes a list, but makes no file for an empty one.
    package func update(_ list: Value) throws {
        if !list.isEmpty || Files.kind(of: self.path) != nil { try self.write(list) }
    }
}
