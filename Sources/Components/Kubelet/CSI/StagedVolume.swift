internal import Documents
internal import Identity
internal import Linux

/// The record of a volume that is staged on the node, or may be. It outlives the volume's pods until it is unstaged.
///
/// For a file system it is the `vol_data.json` beside the staging path, where Kubernetes' kubelet has it too.
struct StagedVolume: Hashable, Sendable {
    private static let fileName = "vol_data.json"

    let driver: String
    let handle: String
    /// The name of the PersistentVolume.
    let name: String
    /// The staging path.
    let path: String
    /// The name of the VolumeAttachment; empty if the volume needs no attaching.
    let attachment: String
    /// The directory that holds the record.
    private let directory: String

    /// Returns nil for a pod's volume that needs no staging.
    init?(_ record: CSIRecord, _ paths: CSIPaths) {
        guard !record.staging.isEmpty else { return nil }
        self.driver = record.driver
        self.handle = record.handle
        self.name = record.volumeName
        self.path = record.staging
        self.attachment = record.attachment
        let own = "\(paths.shared)/\(record.driver)/"
        self.directory = self.path.hasPrefix(own) ? Files.parent(self.path) : own + HashName.sha256(self.path)
    }

    /// Blocking.
    private init?(in directory: String) throws {
        guard let json = try Files.volumeRecord(at: "\(directory)/\(Self.fileName)"),
            let driver = json["driverName"]?.string, let handle = json["volumeHandle"]?.string,
            let name = json["specVolID"]?.string, let path = json["stagingPath"]?.string
        else { return nil }
        self.driver = driver
        self.handle = handle
        self.name = name
        self.path = path
        self.attachment = json["attachmentID"]?.string ?? ""
        self.directory = directory
    }

    /// Reads the node's records. One that cannot be read does not hide the others. Blocking.
    static func all(in paths: CSIPaths) throws -> [Result<StagedVolume, any Error>] {
        try Files.names(inOptional: paths.shared).flatMap { driver in
            try Files.names(inOptional: "\(paths.shared)/\(driver)").compactMap { name in
                do {
                    return try StagedVolume(in: "\(paths.shared)/\(driver)/\(name)").map(Result.success)
                } catch {
                    return .failure(error)
                }
            }
        }
    }

    /// True if the staging path exists. The path itself is not looked at, since its mount may hang. Blocking.
    func hasPath() throws -> Bool {
        try Files.names(inOptional: Files.parent(self.path)).contains { self.path.hasSuffix("/" + $0) }
    }

    /// Writes the record unless it exists. Blocking.
    /// - Returns: true if the record is new.
    @discardableResult func save(in paths: CSIPaths) throws -> Bool {
        guard try StagedVolume(in: self.directory) == nil else { return false }
        let json: JSONValue = [
            "driverName": .string(self.driver), "volumeHandle": .string(self.handle),
            "specVolID": .string(self.name), "stagingPath": .string(self.path),
            "attachmentID": .string(self.attachment),
        ]
        try paths.makeSharedDirectory(self.directory)
        try Files.replace("\(self.directory)/\(Self.fileName)", with: json.encoded)
        return true
    }

    /// Removes the staging path and then the record. Throws if anything is mounted there. Blocking.
    func remove(_ system: any SystemCalls) throws {
        try system.removeMountPoint(self.path)
        try Files.remove("\(self.directory)/\(Self.fileName)")
        // Some drivers keep files of their own beside the staging path.
        try? Files.removeDirectory(self.directory)
    }
}
