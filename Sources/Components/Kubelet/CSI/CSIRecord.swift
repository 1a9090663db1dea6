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
        return isIndependent ? self.target : "\(self.driver)/\(self.handle)"
    }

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
        try ["volumes", "volumeDevices"].flatMap { kind -> [(directory: String, record: CSIRecord)] in
            let parent = "\(directory)/\(kind)/kubernetes.io~csi"
            return try Files.names(inOptional: parent).compactMap { name in
                try CSIRecord(in: "\(parent)/\(name)").map { ("\(parent)/\(name)", $0) }
            }
        }
    }

    /// Returns the record of the pod's volume that is mounted at `path`. Blocking.
    static func find(at path: String, ofPod directory: String) throws -> CSIRecord? {
        try Self.all(ofPod: directory).first { $0.record.target == path }?.record
    }

    /// The volumes of all pods. Blocking.
    private static func all(below root: String) throws -> [CSIRecord] {
        try Self.pods(below: root).flatMap { try Self.all(ofPod: $0).map(\.record) }
    }

    /// The records of the other pods that use the volume. Blocking.
    func otherUsers(below root: String) throws -> [CSIRecord] {
        try Self.all(below: root).filter {
            $0.driver == self.driver && $0.handle == self.handle && $0.target != self.target
        }
    }

    /// Returns the attached volumes that pods use, with those of iSCSI, named as in the Node's `volumesInUse`. They
    /// must not be detached. Blocking.
    static func inUse(below root: String) throws -> [String] {
        let attached = try Self.all(below: root).filter { !$0.attachment.isEmpty }
        let names = attached.map { Self.uniqueName(driver: $0.driver, handle: $0.handle) }
        return try Set(names + Self.pods(below: root).flatMap(ISCSIDisk.inUse)).sorted()
    }

    /// Returns a volume's name in `volumesInUse`.
    static func uniqueName(driver: String, handle: String) -> String { "kubernetes.io/csi/\(driver)^\(handle)" }

    private static func pods(below root: String) throws -> [String] {
        try Files.names(inOptional: "\(root)/pods").map { "\(root)/pods/\($0)" }
    }
}
