internal import KubernetesAPI
internal import KubernetesClient
internal import Wire

/// An object's use of a host, in a rule, a `tls` entry, a listener or a route.
struct HostRequest {
    /// The namespaces with which an object shares its hosts, read from its annotation.
    struct Sharing {
        private static let namespacesMax = 64

        /// Names of namespaces, or `*` for all.
        private(set) var namespaces: Set<String> = []
        /// The problem of an annotation that cannot be read, and that therefore shares nothing.
        private(set) var problem: FieldProblem?

        init(_ metadata: MetaV1.ObjectMeta) {
            guard let text = metadata.annotations[IngressNames.sharingAnnotation] else { return }
            let names = text.utf8.split { ", \n".utf8.contains($0) }.map { String(decoding: $0, as: UTF8.self) }
            if names.count <= Self.namespacesMax, names.allSatisfy({ $0 == "*" || NameRules.dnsLabel($0).isEmpty }) {
                self.namespaces = Set(names)
            } else {
                self.problem = .unsupported(
                    "metadata.annotations[\(IngressNames.sharingAnnotation)]",
                    "must be * or up to \(Self.namespacesMax) namespaces, separated by commas; nothing is shared"
                )
            }
        }
    }

    var claim: HostClaim
    /// The Gateway whose listener has the host, or to which the route is attached.
    var gateway: ObjectKey?
    var sharing: Sharing
    /// The object's creation time in seconds. It decides only among claims that are new in the same pass.
    var since: Int64
}
