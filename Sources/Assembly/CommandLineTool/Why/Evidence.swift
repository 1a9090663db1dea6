internal import Documents
internal import KubernetesAPI
internal import KubernetesClient
internal import NIOCore
internal import Synchronization

/// The facts that `why` reads from a cluster, each list once. It belongs to one task.
final class Evidence {
    /// A port on which a pod listens.
    struct Listener: Equatable {
        var port: Int64
        var isLoopback: Bool
    }

    let session: Session
    private let served: ServedResources
    private let probes: Bool
    private var lists: [[String]: [Manifest]?] = [:]
    /// Arrays of the generated types, under the keys of `lists`.
    private var typedLists: [[String]: Any] = [:]
    private var events: [String: [String: [CoreV1.Event]]] = [:]
    /// The things that could not be read, and about which nothing is therefore said.
    private(set) var gaps: [String] = []

    /// - Parameter probes: false never to run a command in a pod.
    init(_ session: Session, probes: Bool) async throws {
        self.session = session
        self.served = try await session.discover()
        self.probes = probes
    }

    /// True if lists were asked for, and none could be read.
    var isEmpty: Bool { !self.lists.isEmpty && self.lists.values.allSatisfy { $0 == nil } }

    /// The resources that namespaces hold.
    var namespacedTypes: [String] {
        self.served.preferred.filter { $0.isNamespaced && $0.verbs.contains("watch") }.map(\.groupResource.description)
    }

    /// Returns all objects of a type; nil if they cannot be read.
    func list(_ type: String, in namespace: String? = nil) async -> [Manifest]? {
        if let known = self.lists[[type, namespace ?? ""]] { return known }
        var found: [Manifest]?
        do {
            let resource = try self.served.resource(named: type)
            if resource.kind == "Secret" || resource.kind == "Endpoints" {
                found = try await self.session.metadata(of: resource, namespace: namespace)
            } else {
                found = try await self.session.objects(
                    .init(
                        resource: resource,
                        request: APIRequest(.list, resource.groupVersionResource, namespace: namespace)
                    )
                )
            }
        } catch {
            self.gaps.append(
                (error as? StatusError)?.isForbidden == true ? "\(type) (forbidden)" : "\(type) (\(error))"
            )
        }
        self.lists.updateValue(found, forKey: [type, namespace ?? ""])
        return found
    }

    /// Returns all objects of a built-in kind; nil if they cannot be read.
    func list<Object: BuiltInObject>(_ type: Object.Type, in namespace: String? = nil) async -> [Object]? {
        let key = [type.resource.resource, namespace ?? ""]
        if let known = self.typedLists[key] as? [Object] { return known }
        guard let manifests = await self.list(type.resource.resource, in: namespace) else { return nil }
        let objects = manifests.map { Object(viewing: $0.json) }
        self.typedLists[key] = objects
        return objects
    }

    func object<Object: BuiltInObject>(_ type: Object.Type, _ name: String, in namespace: String? = nil) async
        -> Object?
    {
        await self.list(type, in: namespace)?.first { $0.metadata.name == name }
    }

    func object(_ type: String, _ name: String, in namespace: String? = nil) async -> Manifest? {
        await self.list(type, in: namespace)?.first { $0.name == name }
    }

    /// True only if the object is known not to exist.
    func lacks(_ type: String, _ name: String, in namespace: String? = nil) async -> Bool {
        await self.list(type, in: namespace)?.contains { $0.name == name } == false
    }

    /// Returns the name that a mistyped one probably meant.
    func similar(_ type: String, to name: String, in namespace: String? = nil) async -> String? {
        Spelling.similar(to: name, among: await self.list(type, in: namespace)?.map(\.name) ?? []).first
    }

    func dependents<Object: BuiltInObject>(_ type: Object.Type, of owner: Manifest) async -> [Object] {
        let uid = owner.uid
        let all = await self.list(type, in: owner.namespace) ?? []
        return all.filter { $0.metadata.ownerReferences.contains { $0.uid == uid } }
    }

    /// Returns the workload whose template makes an object, or the object itself.
    func workload(of object: some NamedObject) async -> any NamedObject {
        var top: any NamedObject = object
        for kinds in [
            ["ReplicaSet", "ReplicationController", "StatefulSet", "DaemonSet", "Job"], ["Deployment", "CronJob"],
        ] {
            guard let owner = top.metadata.ownerReferences.first(where: { kinds.contains($0.kind) }) else { continue }
            let candidates = await self.list(owner.kind.lowercased() + "s", in: object.namespace)
            top = candidates?.first { $0.uid == owner.uid } ?? top
        }
        return top
    }

    /// Returns the message of an object's newest event that has one of the reasons, and contains a text. Without
    /// reasons, any warning counts.
    func event(
        _ reasons: String...,
        about object: some NamedObject,
        container: String? = nil,
        containing text: String = ""
    ) async -> String? {
        let namespace = object.namespace ?? "default"
        if self.events[namespace] == nil {
            let all = await self.list(CoreV1.Event.self, in: namespace) ?? []
            self.events[namespace] = Dictionary(grouping: all, by: \.involvedObject.uid)
        }
        let found = self.events[namespace]?[object.uid]?.filter { event in
            let isAboutIt = container.map { event.involvedObject.fieldPath.hasSuffix("{\($0)}") } ?? true
            let hasReason = reasons.isEmpty ? event.type == "Warning" : reasons.contains(event.reason)
            return isAboutIt && hasReason && event.message.contains(text)
        }
        return found?.max { $0.lastSeenSeconds < $1.lastSeenSeconds }?.message
    }

    /// Returns the last lines that a container wrote.
    func lastLines(of container: String, in pod: CoreV1.Pod, isPrevious: Bool) async -> [String] {
        var request = pod.request(.get)
        request.subresource = "log"
        request.query = [
            ("container", container), ("tailLines", "3"), ("limitBytes", "4096"), ("previous", "\(isPrevious)"),
        ]
        let bytes = try? await self.session.waiting(for: "the log of \(pod.title)", limit: .seconds(10)) {
            [session, request] in
            let body = try await session.client.stream(request)
            var bytes: [UInt8] = []
            while let chunk = try await body.next() { bytes += chunk.readableBytesView }
            return bytes
        }
        return String(decoding: bytes ?? [], as: UTF8.self).parts("\n")
    }

    /// Returns a pod's listening TCP sockets, which `cat` reads in one of its containers; nil if none can do that.
    func listeners(in pod: CoreV1.Pod) async -> [Listener]? {
        guard self.probes else { return nil }
        for name in pod.spec.containers.map(\.name) {
            let bytes = try? await self.session.waiting(for: "the ports of \(pod.title)", limit: .seconds(10)) {
                [session] in
                let output = Mutex<[UInt8]>([])
                let command = RemoteCommandClient(output: { chunk in
                    try output.withLock {
                        guard $0.count < 32 << 20 else { throw BrokenStream() }
                        $0 += chunk.readableBytesView
                    }
                })
                let execution = try PodExecution(
                    pod: pod,
                    container: name,
                    command: ["cat", "/proc/net/tcp", "/proc/net/tcp6"],
                    session: session
                )
                do {
                    try await command.run(execution.request(hasInput: false, hasError: false), session)
                } catch is CommandError {
                    // A kernel without IPv6 lacks the second file.
                }
                return output.withLock { $0 }
            }
            let table = String(decoding: bytes ?? [], as: UTF8.self)
            if table.contains("local_address") { return Self.listeners(table) }
        }
        self.gaps.append("the open ports of \(pod.title) (that takes the right to exec, and cat in the image)")
        return nil
    }

    /// Parses `/proc/net/tcp` and `tcp6` (proc(5)), whose addresses are words in little-endian order.
    static func listeners(_ table: String) -> [Listener] {
        table.parts("\n").map { $0.parts(" ") }.filter { $0.count > 3 && $0[3] == "0A" }.compactMap { fields in
            let (address, port) = fields[1].cut(at: ":")
            let isIPv4 = address.count == 8 || address.hasPrefix("0000000000000000FFFF0000")
            let isLoopback = isIPv4 ? address.hasSuffix("7F") : address == "00000000000000000000000001000000"
            return Int64(port ?? "", radix: 16).map { Listener(port: $0, isLoopback: isLoopback) }
        }
    }
}
