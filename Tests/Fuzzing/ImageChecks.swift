internal import Archives
internal import Linux
internal import Runtime

/// The parts of an image, read in this process without the confinement that a pull gives them.
enum ImageChecks {
    private static let blockBytes = 512
    /// The most that a layer may unpack to. Larger ones only cost time.
    private static let layerBytesMax: Int64 = 1 << 20

    static func manifest(_ bytes: [UInt8]) -> String? {
        guard let manifest = try? ImageManifest(checking: bytes, "manifest") else { return nil }
        guard manifest.essentials.variant(for: .current)?.digest == manifest.variant(for: .current)?.digest else {
            return "the essentials lead to another variant"
        }
        return self.problem(inEssentialsOf: manifest)
    }

    static func configuration(_ bytes: [UInt8]) -> String? {
        guard let configuration = try? ImageConfiguration(checking: bytes, "configuration") else { return nil }
        _ = configuration.config?.stopSignal.flatMap(Signal.number)
        if case .name(let name)? = ImageUser(configuration.config?.user ?? "").user {
            guard Int64(name) == nil else { return "the number \(name) is taken for a name" }
            guard !name.utf8.contains(0) else { return "the user's name cannot be sent over CRI" }
        }
        return self.problem(inEssentialsOf: configuration)
    }

    /// The parent checks a worker's answer again, and must accept it.
    private static func problem(inEssentialsOf document: some ImageDocument) -> String? {
        do {
            try document.essentials.checkLimits()
            return nil
        } catch {
            return "the essentials are refused: \(error)"
        }
    }

    /// Whatever a layer holds, nothing beside its directory changes, and all of it can be removed.
    static func layer(_ bytes: [UInt8]) -> String? {
        // Unpacking syncs the file system, which is quick only in memory.
        let base = Files.exists("/dev/shm") ? "/dev/shm" : CurrentProcess.temporaryDirectory
        let path = "\(base)/martlet-fuzz-\(UInt64.random(in: 0...UInt64.max))"
        do {
            for name in ["outside", "root"] { try Files.makeDirectories("\(path)/\(name)", mode: 0o700) }
            try Files.write(self.withChecksums(bytes), to: path + "/layer")
            if self.isSmall(path + "/layer") {
                _ = try? LayerExtractor.extract(archive: path + "/layer", to: path + "/root")
            }
            let names = try Files.names(in: path) + Files.names(in: path + "/outside")
            let mode = try FileStatus(path + "/outside").permissions
            try Files.removeTree(path)
            return names == ["layer", "outside", "root"] && mode == 0o700 ? nil : "it wrote outside: \(names), \(mode)"
        } catch {
            return "\(error)"
        }
    }

    private static func isSmall(_ archive: String) -> Bool {
        let reader = try? ArchiveReader(path: archive)
        while let entry = try? reader?.next() {
            guard entry.size <= self.layerBytesMax else { return false }
        }
        return true
    }

    /// Corrects the checksum of each tar header (POSIX, "ustar Interchange Format"), or no change to one would be read.
    private static func withChecksums(_ bytes: [UInt8]) -> [UInt8] {
        var bytes = bytes
        for start in stride(from: 0, through: bytes.count - self.blockBytes, by: self.blockBytes) {
            guard bytes[(start + 257)...].starts(with: "ustar".utf8) else { continue }
            let field = (start + 148)..<(start + 156)
            bytes.replaceSubrange(field, with: repeatElement(UInt8(ascii: " "), count: field.count))
            let digits = String(bytes[start..<(start + self.blockBytes)].reduce(0) { $0 + Int($1) }, radix: 8)
            bytes.replaceSubrange(field, with: Array(("0000000" + digits).utf8.suffix(7)) + [0])
        }
        return bytes
    }
}
