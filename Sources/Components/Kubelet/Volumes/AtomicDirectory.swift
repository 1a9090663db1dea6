internal import Linux

/// A directory whose files change all at once: they live in a directory of their own that `..data` points to, and what
/// a user sees are links through it. Whoever reads follows one link and sees all of the old or all of the new.
///
///     volume/config.yaml -> ..data/config.yaml
///     volume/..data -> ..2026_11_21.3
///     volume/..2026_11_21.3/config.yaml
struct AtomicDirectory {
    let volume: ConfinedDirectory

    /// Makes the directory hold exactly the files. Nothing is touched when it does so already.
    func write(_ payload: VolumePayload, group: UInt32?) throws(SyscallError) {
        let current = Files.linkTarget("\(self.volume.path)/..data")
        if let current, self.holds(payload, in: "\(self.volume.path)/\(current)") {
            // An earlier attempt may have ended before it made the links.
            return try self.showFiles(payload)
        }
        let name = Self.nextName(after: current)
        try self.volume.remove(name)
        let directory = try self.volume.makeDirectory(name)
        try directory.setAccess(mode: Self.directoryMode(group: group), group: group)
        for (path, file) in payload.files.sorted(by: { $0.key < $1.key }) {
            let mode = group == nil ? file.mode : file.mode | 0o440
            try directory.write(file.bytes, to: path, mode: mode, user: file.user, group: group)
        }
        try self.volume.replaceLink("..data", with: name)
        try self.showFiles(payload)
        if let current { try self.volume.remove(current) }
    }

    /// Reads a file that was written to the volume at a host path. Blocking.
    static func text(at path: String, in volume: String) throws(SyscallError) -> String {
        String(decoding: try Files.read("\(volume)/..data/\(path)"), as: UTF8.self)
    }

    /// The mode of the volume's directories. The set-group-ID bit hands an `fsGroup` down to subdirectories.
    static func directoryMode(group: UInt32?) -> UInt32 { group == nil ? 0o755 : 0o2755 }

    /// Makes the mount point for another volume, which the runtime cannot do in a read-only mount. It lies outside of
    /// `..data`, because the kernel would detach the mount at the next update.
    func makeMountPoint(_ names: [String], isDirectory: Bool) throws(SyscallError) {
        guard let first = names.first, !first.hasPrefix("..") else { return }
        if Files.kind(of: "\(self.volume.path)/\(first)") == .link {
            // A file is mounted over one of the volume's own. A directory takes their place, as in Kubernetes.
            guard isDirectory else { return }
            try self.volume.remove(first)
        }
        let path = names.joined(separator: "/")
        if isDirectory { try self.volume.makeDirectory(path) } else { try self.volume.write([], to: path) }
    }

    private static func nextName(after current: String?) -> String {
        let number = current.flatMap { $0.split(separator: ".").last }.flatMap { UInt64($0) } ?? 0
        return "..data.\(number &+ 1)"
    }

    /// Makes the links for what is new and removes those for what is gone. Mount points stay.
    private func showFiles(_ payload: VolumePayload) throws(SyscallError) {
        let wanted = TextSet(payload.files.keys.compactMap { $0.split(separator: "/").first.map(String.init) })
        let there = TextSet(try Files.names(in: self.volume.path).filter { !$0.hasPrefix("..") })
        for name in wanted.subtracting(there).sorted() {
            try self.volume.replaceLink(name, with: "..data/\(name)")
        }
        for name in there.subtracting(wanted).sorted() where Files.kind(of: "\(self.volume.path)/\(name)") == .link {
            try self.volume.remove(name)
        }
    }

    private func holds(_ payload: VolumePayload, in directory: String) -> Bool {
        guard (try? Self.files(in: directory))?.sorted() == payload.files.keys.sorted() else { return false }
        return payload.files.allSatisfy { path, file in
            (try? Files.read("\(directory)/\(path)")) == file.bytes
        }
    }

    private static func files(in directory: String, prefix: String = "") throws(SyscallError) -> [String] {
        var result: [String] = []
        for name in try Files.names(in: directory) {
            if Files.kind(of: "\(directory)/\(name)") == .directory {
                result += try Self.files(in: "\(directory)/\(name)", prefix: "\(prefix)\(name)/")
            } else {
                result.append(prefix + name)
            }
        }
        return result
    }
}
