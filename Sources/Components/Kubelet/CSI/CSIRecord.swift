internal import Core
internal import Documents
internal import Linux

/// The `vol_data.json` file beside a volume, which lets any later kubelet tear it down.
struct CSIRecord: Hashable, Sendable {
    private static let name = "vol_data.json"

    var driver: String
    var handle: String
    var target: String
    /// The staging path; empty if the volume is not staged.
    var staging: String
    /// The name of the VolumeAttachment; empty if the volume needs no attaching.
    var attachment: String
    /// True if every attempt to publish the volume has certainly failed, so that its pod can go without the driver.
    var isRefused = false

    /// The key under which calls to the driver take turns. Pods wait for each other only if they share a staged or
    /// attached volume, or one of the default class, whose first pod applies the `fsGroup`.
    var lockKey: String {
        let isIndependent = self.staging.isEmpty && self.attachment.isEmpty && self.driver != LocalCSIDriver.name
        return isIndependent ? self.target : Self.lockKey(driver: self.driver, handle: self.handle)
    }

    /// The `lockKey` of a volume that pods share.
    static func lockKey(driver: String, handle: String) -> String { "\(driver)/\(handle)" }

    /// The name of the PersistentVolume, which both the record's directory and that of its target have.
    var volumeName: String { String(Files.parent(self.target).split(separator: "/").last ?? "") }

    /// The key under which all pods of a volume take turns to read each other's records and write their own.
    var recordsLockKey: String { "records of \(self.driver)/\(self.handle)" }

    /// Blocking.
    func write(in directory: ConfinedDirectory) throws(SyscallError) {
        let json: JSONValue = [
            "driverName": .string(self.driver), "volumeHandle": .string(self.handle),
            "targetPath": .string(self.target), "stagingPath": .string(self.staging),
            "attachmentID": .string(self.attachment), "isRefused": .bool(self.isRefused),
        ]
        try Files.replace("\(directory.path)/\(Self.name)", with: json.encoded)
    }

    /// Blocking.
    init?(in directory: String) throws {
        guard let json = try Files.volumeRecord(at: "\(directory)/\(Self.name)"),
            let driver = json["driverName"]?.string, let handle = json["volumeHandle"]?.string,
            let target = json["targetPath"]?.string
        else { return nil }
        self.driver = driver
        self.handle = handle
        self.target = target
        self.staging = json["stagingPath"]?.string ?? ""
        self.attachment = json["attachmentID"]?.string ?? ""
        self.isRefused = json["isRefused"]?.bool ?? false
    }

    init(driver: String, handle: String, target: String, staging: String, attachment: String) {
        self.driver = driver
        self.handle = handle
        self.target = target
        self.staging = staging
        self.attachment = attachment
    }

    /// Returns the records of a pod's volumes, each with its directory. Blocking.
    static func all(ofPod directory: String) throws -> [(directory: String, record: CSIRecord)] {
        try Self.directories(ofPod: directory).compactMap { place in try CSIRecord(in: place).map { (place, $0) } }
    }

    private static func directories(ofPod directory: String) throws -> [String] {
        try ["volumes", "volumeDevices"].flatMap { kind in
            let parent = "\(directory)/\(kind)/kubernetes.io~csi"
            return try Files.names(inOptional: parent).map { "\(parent)/\($0)" }
        }
    }

    /// Returns the record of the pod's volume that is mounted at `path`. Blocking.
    static func find(at path: String, ofPod directory: String) throws -> CSIRecord? {
        try Self.all(ofPod: directory).first { $0.record.target == path }?.record
    }

    /// Returns the records of all pods. Blocking.
    /// - Throws: if a record of the PersistentVolume `name` cannot be read. Other such records are their pods' trouble.
    static func all(below root: String, requiring name: String = "") throws -> [CSIRecord] {
        try PodPaths.directories(below: root).flatMap(Self.directories(ofPod:)).compactMap { place in
            place.hasSuffix("/" + name) ? try CSIRecord(in: place) : try? CSIRecord(in: place)
        }
    }

    /// The records of the other pods that use the volume. Blocking.
    func otherUsers(below root: String) throws -> [CSIRecord] {
        try Self.all(below: root, requiring: self.volumeName).filter {
            $0.driver == self.driver && $0.handle == self.handle && $0.target != self.target
        }
    }
}
