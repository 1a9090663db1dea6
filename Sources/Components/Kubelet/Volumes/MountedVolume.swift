internal import Documents
internal import Glibc
internal import Linux

/// A volume that is ready for a pod's containers. It is recorded in the pod's directory, so that the next kubelet can
/// restart the containers even if the objects that the volume was made from are gone.
struct MountedVolume: Hashable, Sendable {
    /// The host path: a directory, or a device for a block volume.
    var path: String
    /// True if the volume is there only while something is mounted at the path.
    var isMountPoint = false
    /// The supplemental group that the PersistentVolume gives to the containers (`pv.beta.kubernetes.io/gid`).
    var group: Int64?
    /// The size of the files of a volume that is made of API objects. It is not recorded.
    var payloadBytes = 0

    /// Blocking.
    func record(as name: String, in paths: PodPaths) throws(SyscallError) {
        let json: JSONValue = [
            "path": .string(self.path), "isMountPoint": .bool(self.isMountPoint),
            "group": self.group.map { .integer($0) } ?? .null,
        ]
        try paths.openRoot().write(json.encoded, to: "\(paths.volumeRecords)/\(name)", mode: 0o600)
    }

    /// Returns the recorded volumes of a pod that are still mounted, by name. It touches none of them. Blocking.
    static func recorded(in paths: PodPaths, _ system: any SystemCalls) throws(SyscallError) -> [String: MountedVolume]
    {
        let records = try Files.volumeRecords(in: paths.volumeRecords)
        guard !records.isEmpty else { return [:] }
        let table = try system.mountTable()
        // A volume whose record is damaged is mounted as if for the first time.
        return records.compactMapValues { json in
            guard let path = json["path"]?.string, let isMountPoint = json["isMountPoint"]?.bool else { return nil }
            guard !isMountPoint || table.entry(at: path) != nil else { return nil }
            return MountedVolume(path: path, isMountPoint: isMountPoint, group: json["group"]?.integer)
        }
    }
}

extension Files {
    /// Reads the JSON record of a volume; nil if it is missing or damaged. Blocking.
    /// - Throws: any other error, which must not be taken for a sign that the volume is unmounted.
    static func volumeRecord(at path: String) throws(SyscallError) -> JSONValue? {
        do {
            let bytes = try Files.read(path, upTo: 64 << 10)
            return try? JSONParser.parse(bytes)
        } catch {
            guard error.isNotFound || error.errno == ENOTDIR else { throw error }
            return nil
        }
    }

    /// Reads a directory that has a JSON file for each volume, and leaves out the damaged ones. Blocking.
    static func volumeRecords(in directory: String) throws(SyscallError) -> [String: JSONValue] {
        var records: [String: JSONValue] = [:]
        for name in try Files.names(inOptional: directory) {
            records[name] = try Files.volumeRecord(at: "\(directory)/\(name)")
        }
        return records
    }

    /// Returns a path as the mount table has it, without symbolic links; nil if its directory is missing. The path
    /// itself is not looked at, because a file system that is mounted there may not answer. Blocking.
    static func mountPoint(_ path: String) -> String? {
        let parent = Files.parent(path)
        guard let resolved = (try? Descriptor(path: parent, [.pathOnly, .directory]))?.path else { return nil }
        return resolved + path.trimmingPrefix(parent)
    }
}

extension MountTable {
    /// Returns the topmost mount at a path, without touching it. Blocking.
    func entry(at path: String) -> Entry? {
        let target = Files.mountPoint(path)
        return self.entries.last { $0.target == target }
    }
}
