internal import KubernetesAPI

/// The volumes of a pod's or template's description, and where a persistent volume's data are.
enum VolumeDescription {
    private static let level = 2

    static func write(_ volumes: [CoreV1.Volume], _ out: inout Description, isInTemplate: Bool = false) {
        let titleLevel = isInTemplate ? 1 : 0
        guard !volumes.isEmpty else { return out.line(titleLevel, "Volumes:", "<none>") }
        out.line(titleLevel, "Volumes:")
        for volume in volumes {
            // As in kubectl, the name, and only that, is indented by one more space in a template.
            out.line(1, "\(isInTemplate ? " " : "")\(volume.name):")
            Self.write(volume.volumeSource, &out)
        }
    }

    static func write(_ source: CoreV1.PersistentVolumeSource, _ out: inout Description) {
        if let path = source.hostPath {
            Self.write(path, &out)
        } else if let share = source.nfs {
            Self.write(share, &out)
        } else if let local = source.local {
            let type = "LocalVolume (a persistent volume backed by local storage on a node)"
            Self.write(type, fields: [("Path:", local.path)], into: &out)
        } else if let csi = source.csi {
            let fields = [
                ("Driver:", csi.driver), ("FSType:", csi.fsType), ("VolumeHandle:", csi.volumeHandle),
                ("ReadOnly:", String(csi.readOnly)),
            ]
            Self.write(Self.csi, fields: fields, into: &out)
            Self.attributes(csi.volumeAttributes, &out)
        } else {
            out.line(1, "<unknown>")
        }
    }

    private static let csi = "CSI (a Container Storage Interface (CSI) volume source)"

    private static func write(_ type: String, fields: [(String, String)], into out: inout Description) {
        for (title, value) in [("Type:", type)] + fields { out.line(Self.level, title, value) }
    }

    private static func write(_ path: CoreV1.HostPathVolumeSource, _ out: inout Description) {
        let fields = [("Path:", path.path), ("HostPathType:", path.type?.rawValue ?? "<none>")]
        Self.write("HostPath (bare host directory volume)", fields: fields, into: &out)
    }

    private static func write(_ share: CoreV1.NFSVolumeSource, _ out: inout Description) {
        let fields = [("Server:", share.server), ("Path:", share.path), ("ReadOnly:", String(share.readOnly))]
        Self.write("NFS (an NFS mount that lasts the lifetime of a pod)", fields: fields, into: &out)
    }

    /// Writes the `VolumeAttributes`, with the values indented as kubectl indents them.
    private static func attributes(_ attributes: [String: String], _ out: inout Description) {
        guard !attributes.isEmpty else { return out.line(Self.level, "VolumeAttributes:", "<none>") }
        for (index, pair) in attributes.sorted(by: { $0.key < $1.key }).enumerated() {
            out.line(Self.level, index == 0 ? "VolumeAttributes:" : "", "    \(pair.key)=\(pair.value)")
        }
    }

    private static func write(_ source: CoreV1.VolumeSource, _ out: inout Description) {
        if let empty = source.emptyDir {
            let fields = [("Medium:", empty.medium.rawValue), ("SizeLimit:", empty.sizeLimit?.string ?? "<unset>")]
            Self.write("EmptyDir (a temporary directory that shares a pod's lifetime)", fields: fields, into: &out)
        } else if let path = source.hostPath {
            Self.write(path, &out)
        } else if let share = source.nfs {
            Self.write(share, &out)
        } else if let map = source.configMap {
            let fields = [("Name:", map.localObjectReference.name), ("Optional:", String(map.optional ?? false))]
            Self.write("ConfigMap (a volume populated by a ConfigMap)", fields: fields, into: &out)
        } else if let secret = source.secret {
            let fields = [("SecretName:", secret.secretName), ("Optional:", String(secret.optional ?? false))]
            Self.write("Secret (a volume populated by a Secret)", fields: fields, into: &out)
        } else if let claim = source.persistentVolumeClaim {
            let fields = [("ClaimName:", claim.claimName), ("ReadOnly:", String(claim.readOnly))]
            let type = "PersistentVolumeClaim (a reference to a PersistentVolumeClaim in the same namespace)"
            Self.write(type, fields: fields, into: &out)
        } else if let csi = source.csi {
            let fields = [
                ("Driver:", csi.driver), ("FSType:", csi.fsType ?? ""), ("ReadOnly:", String(csi.readOnly ?? false)),
            ]
            Self.write(Self.csi, fields: fields, into: &out)
            Self.attributes(csi.volumeAttributes, &out)
        } else if let image = source.image {
            let fields = [("Reference:", image.reference), ("PullPolicy:", image.pullPolicy.rawValue)]
            Self.write("Image (a container image or OCI artifact)", fields: fields, into: &out)
        } else if let projected = source.projected {
            Self.projected(projected, &out)
        } else if let downward = source.downwardAPI {
            Self.write("DownwardAPI (a volume populated by information about the pod)", fields: [], into: &out)
            out.line(Self.level, "Items:")
            for item in downward.items {
                let source = item.fieldRef?.fieldPath ?? item.resourceFieldRef?.resource ?? ""
                out.line(Self.level + 1, "\(source) -> \(item.path)")
            }
        } else {
            out.line(1, "<unknown>")
        }
    }

    private static func projected(_ projected: CoreV1.ProjectedVolumeSource, _ out: inout Description) {
        Self.write("Projected (a volume that contains injected data from multiple sources)", fields: [], into: &out)
        for source in projected.sources {
            if let secret = source.secret {
                out.line(Self.level, "SecretName:", secret.localObjectReference.name)
                out.line(Self.level, "Optional:", String(secret.optional ?? false))
            } else if let map = source.configMap {
                out.line(Self.level, "ConfigMapName:", map.localObjectReference.name)
                out.line(Self.level, "Optional:", String(map.optional ?? false))
            } else if let token = source.serviceAccountToken {
                out.line(Self.level, "TokenExpirationSeconds:", token.expirationSeconds.map { String($0) } ?? "<nil>")
            } else if source.downwardAPI != nil {
                out.line(Self.level, "DownwardAPI:", "true")
            }
        }
    }
}
