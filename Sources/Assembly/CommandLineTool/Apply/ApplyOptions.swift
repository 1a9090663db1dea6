internal import ArgumentParser
internal import ClientSession
internal import Documents
internal import KubernetesAPI
internal import KubernetesClient

/// The flags and the steps that `apply` and `diff` have in common.
struct ApplyOptions: ParsableArguments {
    /// The kinds that `--prune` looks at unless it is given others.
    private static let prunedKinds = [
        "core/v1/ConfigMap", "core/v1/Endpoints", "core/v1/PersistentVolumeClaim", "core/v1/Pod",
        "core/v1/ReplicationController", "core/v1/Secret", "core/v1/Service", "batch/v1/Job", "batch/v1/CronJob",
        "networking.k8s.io/v1/Ingress", "apps/v1/DaemonSet", "apps/v1/Deployment", "apps/v1/ReplicaSet",
        "apps/v1/StatefulSet", "core/v1/Namespace", "core/v1/PersistentVolume",
    ]

    @Flag(help: "Use server-side apply.") var serverSide = false
    @Flag(help: "With --server-side: take fields over from other managers.") var forceConflicts = false
    @Option(name: [.customShort("l"), .long], help: "A label selector for the objects to apply and to prune.")
    var selector = ""
    @Flag(help: "Delete the objects that were applied before, and that the files no longer have.") var prune = false
    @Flag(help: "With --prune: consider all objects instead of those of a selector.") var all = false
    @Option(help: "A kind to prune instead of the usual ones, such as core/v1/ConfigMap.") var pruneAllowlist:
        [String] = []

    var manager: String { self.serverSide ? "kubectl" : "kubectl-client-side-apply" }

    func check() throws {
        guard !self.serverSide || !self.prune else { throw CommandError("--prune does not work with --server-side") }
        guard self.serverSide || !self.forceConflicts else {
            throw CommandError("--force-conflicts only works with --server-side")
        }
        guard !self.all || self.selector.isEmpty else {
            throw CommandError("cannot set --all and --selector at the same time")
        }
    }

    /// Applies an object on the server's side.
    func send(_ manifest: Manifest, by writer: ObjectWriter) async throws -> Manifest {
        try await writer.send(.patch(.apply), manifest, query: [("force", String(self.forceConflicts))])
    }

    /// Returns the objects to prune beside those that were applied. With `--namespace`, objects outside of all
    /// namespaces are among them only if `--prune-allowlist` names their kind.
    func leftovers(beside applied: [Manifest], _ session: Session) async throws -> [Manifest] {
        guard self.prune else { return [] }
        let served = try await session.discover()
        let kept = Set(applied.map { [$0.namespace ?? "", $0.title] })
        var found: [Manifest] = []
        for text in self.pruneAllowlist.isEmpty ? Self.prunedKinds : self.pruneAllowlist {
            let parts = text.parts("/")
            guard parts.count == 3,
                let resource = served.resource(
                    of: GroupVersionKind(group: parts[0] == "core" ? "" : parts[0], version: parts[1], kind: parts[2])
                )
            else {
                throw CommandError("--prune-allowlist \(text) is not a kind of the server, such as core/v1/ConfigMap")
            }
            guard resource.isNamespaced || session.chosenNamespace == nil || !self.pruneAllowlist.isEmpty else {
                continue
            }
            for namespace in resource.isNamespaced ? applied.compactMap(\.namespace).distinct : [""] {
                var request = APIRequest(.list, resource.groupVersionResource, namespace: namespace.nonEmpty)
                request.query = [("labelSelector", self.selector)]
                found += try await session.objects(.init(resource: resource, request: request)).filter {
                    $0.lastApplied != nil && !kept.contains([namespace, $0.title])
                }
            }
        }
        return found
    }
}

extension Manifest {
    var lastApplied: String? { self.json[at: "metadata.annotations", key: Self.lastAppliedKey]?.string }

    /// The object with a copy of itself in that annotation.
    var annotated: Manifest {
        var result = self
        if !self.json.has("metadata.annotations") { result.json[at: "metadata.annotations"] = [:] }
        // The server stores a null as an empty string, which the next patch would delete.
        for member in self.json.members("metadata.annotations") where member.value == .null {
            result.json[at: "metadata.annotations", key: member.key] = .string("")
        }
        result.json[at: "metadata.annotations", key: Self.lastAppliedKey] = nil
        result.json[at: "metadata.annotations", key: Self.lastAppliedKey] = .string(result.json.sorted.text + "\n")
        return result
    }

    /// The patch that applies this manifest to the live object. An annotation that cannot be parsed is ignored.
    func patch(for live: Manifest) -> ThreeWayPatch {
        let last = (try? JSONParser.parse(live.lastApplied ?? "")) ?? .null
        return ThreeWayPatch(last: last, modified: self.json, live: live.json, schema: self.resource.schema)
    }

    /// Reads the object that this manifest describes; nil if it does not exist.
    func live(in session: Session) async throws -> Manifest? {
        let doing =
            "error when retrieving current configuration of:\nResource: \"\(self.resource.resourceText)\", "
            + "GroupVersionKind: \"\(self.resource.kindText)\", Name: \"\(self.name)\", Namespace: "
            + "\"\(self.namespace ?? "")\"\nfrom server for: \"\(self.source)\""
        guard !self.name.isEmpty else {
            let prefix = self.metadata.generateName
            throw CommandError(
                prefix.isEmpty
                    ? "\(doing): resource name may not be empty" : "from \(prefix): cannot use generate name with apply"
            )
        }
        return try await StatusError.when(doing) { try await session.find(self.request(.get)) }.map {
            Manifest(resource: self.resource, json: $0, source: self.source)
        }
    }
}
