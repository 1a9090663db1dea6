internal import Core
internal import Documents
internal import KubernetesAPI

/// The control planes whose manifests have an object, as an annotation of the object lists them: `a=1700000000,b=…`.
///
/// Each control plane has a manifests directory of its own. The one with the newest file applies the object, so that
/// different copies do not overwrite each other, and the last one to lose the object from its files deletes it.
struct ManifestClaims: Equatable, Sendable {
    static let annotation = "martlet.io/manifests"
    /// The limit on the claims that are read. Each costs a request, and whoever may edit the object can add some.
    static let countMax = 64

    /// The modification time of each node's file, in seconds since the epoch.
    var times: [String: Int] = [:]

    /// Reads the claims of an object; there are none if it is nil.
    init(of object: JSONValue?) {
        let text = object?["metadata"]?["annotations"]?[Self.annotation]?.string ?? ""
        for entry in text.split(separator: ",").prefix(Self.countMax) {
            let parts = entry.split(separator: "=")
            if parts.count == 2, NameRules.dnsSubdomain(String(parts[0])).isEmpty {
                self.times[String(parts[0])] = Int(parts[1])
            }
        }
    }

    /// The node that applies the object.
    var applier: String? { self.times.max { ($0.value, $0.key) < ($1.value, $1.key) }?.key }

    /// The annotation's value; null if there are no claims.
    var json: JSONValue {
        self.times.isEmpty ? .null : .string(self.times.map { "\($0.key)=\($0.value)" }.sorted().joined(separator: ","))
    }
}
