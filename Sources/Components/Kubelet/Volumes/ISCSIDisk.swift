internal import Core
internal import Documents
internal import KubernetesAPI
internal import Linux

/// A logical unit of an iSCSI target. It is recorded in the directory of each pod that uses it, which lets any later
/// kubelet log out.
struct ISCSIDisk: Hashable, Sendable {
    /// The session with a target, which all of its logical units share.
    struct Session: Hashable, Sendable {
        /// The address and port.
        var portal: String
        var iqn: String
        /// The name of open-iscsi's interface.
        var interface: String

        /// The key under which the work on a target's disks takes turns.
        var lockKey: String { "iscsi \(self.portal) \(self.iqn)" }
    }

    var session: Session
    var lun: Int64

    /// - Parameter name: the volume's name, after which the interface for an `initiatorName` is named.
    init(_ source: CoreV1.ISCSIVolumeSource, named name: String) throws(OperationError) {
        guard source.portals.allSatisfy({ Self.withPort($0) == Self.withPort(source.targetPortal) }) else {
            throw OperationError("iscsi: multipath is not supported; remove portals, or use a CSI driver")
        }
        guard ["iqn", "eui", "naa"].contains(where: source.iqn.hasPrefix) else {
            throw OperationError("iscsi: iqn \"\(source.iqn)\" must start with iqn, eui or naa")
        }
        let portal = Self.withPort(source.targetPortal)
        // A second spelling of a portal would name the same device, and its pod would end the session of the first.
        let isIPv6 = portal.hasPrefix("[") && portal.cut(at: "]").head.utf8.contains(UInt8(ascii: ":"))
        guard portal.utf8.count(where: "[]".utf8.contains) == (isIPv6 ? 2 : 0) else {
            throw OperationError("iscsi: targetPortal \"\(portal)\" may have brackets only around an IPv6 address")
        }
        let stated = source.iscsiInterface.isEmpty ? "default" : source.iscsiInterface
        let hasInitiator = source.initiatorName?.isEmpty == false
        guard !hasInitiator || stated == "default" else {
            throw OperationError(
                "iscsi: initiatorName cannot be combined with iscsiInterface; set it in that interface"
            )
        }
        self.session = Session(portal: portal, iqn: source.iqn, interface: hasInitiator ? "\(portal):\(name)" : stated)
        self.lun = Int64(source.lun)
        for text in [portal, source.iqn, stated] where text.utf8.contains(UInt8(ascii: "/")) {
            throw OperationError("iscsi: \"\(text)\" must not contain a slash")
        }
    }

    private init(session: Session, lun: Int64) {
        self.session = session
        self.lun = lun
    }

    private static func withPort(_ portal: String) -> String {
        portal.utf8.contains(UInt8(ascii: ":")) && !portal.hasSuffix("]") ? portal : "\(portal):3260"
    }

    /// The link that udev makes to the device.
    var device: String {
        let address = String(decoding: self.session.portal.utf8.filter { !"[]".utf8.contains($0) }, as: UTF8.self)
        return "/dev/disk/by-path/ip-\(address)-iscsi-\(self.session.iqn)-lun-\(self.lun)"
    }

    /// The place at which the disk is mounted for all pods.
    func mountPath(below root: String) -> String {
        let name = "\(self.session.portal)-\(self.session.iqn)-lun-\(self.lun)"
        return "\(root)/plugins/kubernetes.io/iscsi/iface-\(self.session.interface)/\(name)"
    }

    // MARK: Records

    static func records(ofPod directory: String) -> String { "\(directory)/plugins/kubernetes.io~iscsi" }

    /// Blocking.
    func record(for volume: HostVolume, in paths: PodPaths) throws(SyscallError) {
        let json: JSONValue = [
            "portal": .string(self.session.portal), "iqn": .string(self.session.iqn),
            "iface": .string(self.session.interface), "lun": .integer(self.lun),
            "isPersistent": .bool(volume.isPersistent),
        ]
        try paths.openRoot().write(json.encoded, to: "\(Self.records(ofPod: paths.root))/\(volume.name)", mode: 0o600)
    }

    /// Returns the names of a pod's PersistentVolumes. Blocking.
    static func persistentVolumes(ofPod directory: String) throws -> [String] {
        let records = try Files.volumeRecords(in: Self.records(ofPod: directory))
        return records.filter { $0.value["isPersistent"]?.bool == true }.map(\.key)
    }

    /// Returns a pod's disks, by the names of their volumes. Blocking.
    static func recorded(in paths: PodPaths) throws -> [String: ISCSIDisk] {
        // A record is incomplete only if its kubelet has ended before it logged in.
        try Files.volumeRecords(in: Self.records(ofPod: paths.root)).compactMapValues { json in
            guard let portal = json["portal"]?.string, let iqn = json["iqn"]?.string,
                let interface = json["iface"]?.string, let lun = json["lun"]?.integer
            else { return nil }
            return ISCSIDisk(session: Session(portal: portal, iqn: iqn, interface: interface), lun: lun)
        }
    }
}

extension CoreV1.ISCSIVolumeSource {
    /// The fields that a PersistentVolume's source has in common with a pod's. Its `secretRef` is of another type.
    init(_ source: CoreV1.ISCSIPersistentVolumeSource) {
        self.init {
            $0.targetPortal = source.targetPortal
            $0.portals = source.portals
            $0.iqn = source.iqn
            $0.lun = source.lun
            $0.iscsiInterface = source.iscsiInterface
            $0.initiatorName = source.initiatorName
            $0.fsType = source.fsType
            $0.chapAuthSession = source.chapAuthSession
        }
    }
}
