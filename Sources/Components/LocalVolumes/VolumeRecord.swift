internal import StateFiles
internal import VolumeCopies

/// The record of a snapshot, or of a volume's copy, beside its data.
struct VolumeRecord: Hashable, Sendable {
    var sizeBytes: Int64
    /// The volume or snapshot that it was copied from; empty for one that began empty.
    var source = ""
    /// The quota's project; 0 for none.
    var project: UInt32 = 0
    /// Nanoseconds since the epoch.
    var created: Int64
    var owner = VolumeOwner()
    /// The UID of the PVC that has last recovered the volume, whose request may be repeated; empty if there is none.
    var recoveredBy = ""
    /// The time at which the copy came to its place, in seconds since the epoch; 0 if it was made there.
    var changed: Int64 = 0
    var generation = VolumeCopy.firstGeneration
    /// The node to which the copy has moved away; empty if it has not.
    var destination = ""
    /// True for a restored copy that is to replace all others.
    var isChosen = false
    /// As in `VolumeCopy`.
    var isStandIn = false
}

/// The content is lines of `name=value`, with the names that earlier versions expect, so that a node can go back.
extension VolumeRecord: StateValue {
    private struct Incomplete: Error {}

    static let version = 1

    /// Names that a later version has added are ignored.
    init(decoding bytes: [UInt8]) throws {
        let values = Self.values(in: bytes)
        guard let size = values["size"].flatMap({ Int64($0) }), let source = values["source"],
            let project = values["project"].flatMap({ UInt32($0) }),
            let created = values["created"].flatMap({ Int64($0) })
        else { throw Incomplete() }
        self.init(sizeBytes: size, source: source, project: project, created: created)
        self.owner = VolumeOwner(claim: values["claim"] ?? "", tenant: values["tenant"] ?? "")
        // The key keeps the name that records on disk have.
        self.recoveredBy = values["reviver"] ?? ""
        self.changed = values["deleted"].flatMap { Int64($0) } ?? 0
        self.generation = values["generation"].flatMap { Int64($0) } ?? VolumeCopy.firstGeneration
        self.destination = values["destination"] ?? ""
        self.isChosen = values["chosen"] == "true"
        self.isStandIn = values["stand-in"] == "true"
    }

    func encoded() -> [UInt8] {
        let values: KeyValuePairs<String, any CustomStringConvertible> = [
            "size": self.sizeBytes, "source": self.source, "project": self.project, "created": self.created,
            "claim": self.owner.claim, "tenant": self.owner.tenant, "reviver": self.recoveredBy,
            "deleted": self.changed,
            "generation": self.generation, "destination": self.destination, "chosen": self.isChosen,
            "stand-in": self.isStandIn,
        ]
        // Some values come from annotations, and must not add lines.
        return values.flatMap { "\($0.key)=\($0.value.description.cut(at: "\n").head)\n".utf8 }
    }

    /// The same lines without a header. A record with a generation has had a checksum, too, so it is a damaged one.
    static let formerFormat = FormerFormat<VolumeRecord>.retired { text in
        let bytes = Array(text.utf8)
        return VolumeRecord.values(in: bytes)["generation"] == nil ? try? VolumeRecord(decoding: bytes) : nil
    }

    private static func values(in bytes: [UInt8]) -> [String: String] {
        var values: [String: String] = [:]
        for line in String(decoding: bytes, as: UTF8.self).parts("\n") {
            let (name, value) = line.cut(at: "=")
            values[name] = value
        }
        return values
    }
}
