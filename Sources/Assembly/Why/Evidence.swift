internal import APIRules
internal import ClientSession
internal import Core
internal import Documents
internal import History
internal import KubernetesAPI
internal import KubernetesClient
internal import Wire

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
    /// True to read each type once for all namespaces.
    private let isClusterWide: Bool
    /// The time of the investigation, in seconds since the epoch.
    let now = SystemWallClock().now().secondsSinceEpoch
    /// Groups of manifests or of the generated types by namespace, where "" has all; nil for a list that was refused.
    private var lists: [[String]: Any?] = [:]
    /// The lists of built-in kinds as they have arrived, from which both forms are made, by their requests' paths.
    private var messages: [String: [Message]] = [:]
    /// Groups of the generated types by the UID of their owner or subject, for each type and namespace.
    private var indexes: [[String]: Any] = [:]
    /// The last writes of objects, by the paths of their requests.
    private var histories: [String: [PastChange]] = [:]
    /// The things that could not be read, and about which nothing is therefore said.
    private(set) var gaps: [String] = []

    /// - Parameter probes: false never to run a command in a pod.
    init(_ session: Session, probes: Bool, isClusterWide: Bool = false) async throws {
        self.isClusterWide = isClusterWide
        self.session = session
        self.served = try await session.discover()
        self.probes = probes
    }

    /// True if lists were asked for, and none could be read.
    var isEmpty: Bool { !self.lists.isEmpty && self.lists.values.allSatisfy { $0 == nil } }

    /// The resources that namespaces hold.
    var namespacedResources: [ServedResource] {
        self.served.preferred.filter { $0.isNamespaced && $0.verbs.contains("watch") }
    }

    func resource(named type: String) -> ServedResource? { try? self.served.resource(named: type) }

    /// Returns all objects of a type; nil if they cannot be read.
    func list(_ type: String, in namespace: String? = nil) async -> [Manifest]? {
        await self.remembered(type, in: namespace, groupedBy: \.namespace) { namespace in
            let resource = try self.served.resource(named: type)
            guard resource.kind != "Secret", resource.kind != "Endpoints" else {
                return try await self.session.metadata(of: resource, namespace: namespace)
            }
            guard resource.schema == nil else {
                let messages = try await self.fetch(resource, in: namespace)
                return messages.map { Manifest(resource: resource, json: $0.jsonValue) }
            }
            let request = APIRequest(.list, resource.groupVersionResource, namespace: namespace)
            return try await self.session.objects(.init(resource: resource, request: request))
        }
    }

    /// Returns all objects of a built-in kind; nil if they cannot be read.
    func list<Object: BuiltInObject>(_ type: Object.Type, in namespace: String? = nil) async -> [Object]? {
        await self.remembered(type.resource.resource, in: namespace, groupedBy: \.metadata.namespace.nonEmpty) {
            try await self.fetch(ServedResource(type), in: $0).map(Object.init(underlying:))
        }
    }

    private func fetch(_ resource: ServedResource, in namespace: String?) async throws -> [Message] {
        let namespace = resource.isNamespaced ? namespace : nil
        let path = APIRequest(.list, resource.groupVersionResource, namespace: namespace).path
        if let known = self.messages[path] { return known }
        let items = try await self.session.client.list(resource.groupVersionResource, namespace: namespace).items
        self.messages[path] = items
        return items
    }

    private func remembered<Item>(
        _ type: String,
        in namespace: String?,
        groupedBy place: (Item) -> String?,
        read: (_ namespace: String?) async throws -> [Item]
    ) async -> [Item]? {
        let scope = self.isClusterWide ? nil : namespace
        let key = [type, scope ?? "", "\(Item.self)"]
        if self.lists[key] == nil {
            do {
                let items = try await read(scope)
                var groups = Dictionary(grouping: items) { place($0) ?? "" }
                groups[""] = items
                self.lists[key] = groups
            } catch {
                self.lists.updateValue(nil, forKey: key)
                self.gaps.append("\(type) (\((error as? StatusError)?.isForbidden == true ? "forbidden" : "\(error)"))")
            }
        }
        return (self.lists[key] as? [String: [Item]]).map { $0[namespace ?? ""] ?? [] }
    }

    private func indexed<Object: BuiltInObject>(in namespace: String?, uid: String, by uids: (Object) -> [String]) async
        -> [Object]
    {
        let key = [Object.resource.resource, namespace ?? ""]
        if self.indexes[key] == nil {
            var groups: [String: [Object]] = [:]
            for object in await self.list(Object.self, in: namespace) ?? [] {
                for uid in uids(object) { groups[uid, default: []].append(object) }
            }
            self.indexes[key] = groups
        }
        return (self.indexes[key] as? [String: [Object]])?[uid] ?? []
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

    func dependents<Object: BuiltInObject>(_ type: Object.Type, of owner: some NamedObject) async -> [Object] {
        await self.indexed(in: owner.namespace, uid: owner.uid) { $0.metadata.ownerReferences.map(\.uid) }
    }

    /// Returns an object's events, the oldest first.
    func events(about object: some NamedObject) async -> [CoreV1.Event] {
        let all: [CoreV1.Event] = await self.indexed(in: object.namespace ?? "default", uid: object.uid) {
            [$0.involvedObject.uid]
        }
        return all.sorted { $0.lastSeenSeconds < $1.lastSeenSeconds }
    }

    /// Returns the last writes of an object, the oldest first; none if the server or the user's rights do not tell.
    func history(of resource: ServedResource, _ key: ObjectKey) async -> [PastChange] {
        await self.changes(ObjectSelection.Query(resource, key), count: 100) { _ in true }
    }

    /// Reads the changes at a path once, so each path must always be asked for with the same count and filter.
    private func changes(_ query: ObjectSelection.Query, count: Int, where isWanted: (PastChange) -> Bool) async
        -> [PastChange]
    {
        if let known = self.histories[query.request.path] { return known }
        let changes = (try? await self.session.changes(query, count: count, where: isWanted)) ?? []
        self.histories[query.request.path] = changes
        return changes
    }

    /// Returns the objects of a type that were deleted last and have not come back, the newest first.
    func deleted(_ type: String, in namespace: String?) async -> [Manifest] {
        guard let resource = self.resource(named: type), let present = await self.list(type, in: namespace) else {
            return []
        }
        let request = APIRequest(.list, resource.groupVersionResource, namespace: namespace)
        let query = ObjectSelection.Query(resource: resource, request: request)
        let objects = await self.changes(query, count: 20, where: \.isDeletion).reversed().map(\.subject)
        return objects.filter { object in !present.contains { $0.name == object.name } }
    }

    /// Words a past time, such as "3m ago".
    func age(of seconds: Int64) -> String { HumanDuration.text(from: seconds, to: self.now) + " ago" }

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
        containing text: String = "",
        since: Int64 = .min
    ) async -> String? {
        let found = await self.events(about: object).last { event in
            let isAboutIt = container.map { event.involvedObject.fieldPath.hasSuffix("{\($0)}") } ?? true
            let hasReason = reasons.isEmpty ? event.type == "Warning" : reasons.contains(event.reason)
            return isAboutIt && hasReason && event.message.contains(text) && event.lastSeenSeconds >= since
        }
        return found?.message
    }

    /// Reads something that a pod's node has; nil if that fails, which is normal for a container that has just ended.
    /// A node that is too slow leaves a gap, since the answer might have named the cause.
    private func fromNode(_ what: String, _ read: @escaping @Sendable () async throws -> String) async -> String? {
        let seconds = 10
        do {
            let text = try await self.session.waiting(for: what, limit: .seconds(seconds), read)
            if text == nil { self.gaps.append("\(what) (no answer within \(seconds) s)") }
            return text
        } catch {
            return nil
        }
    }

    /// Returns the last lines that a container wrote.
    func lastLines(of container: String, in pod: CoreV1.Pod, isPrevious: Bool) async -> [String] {
        var request = APIRequest.stream("log", of: pod.key, container: container)
        request.query += [("tailLines", "5"), ("limitBytes", "4096"), ("previous", "\(isPrevious)")]
        let text = await self.fromNode("the log of \(pod.title)") {
            [client = self.session.client, request] in
            String(decoding: try await client.bytes(request), as: UTF8.self)
        }
        return (text ?? "").parts("\n").distinct
    }

    /// Returns a pod's listening TCP sockets, which `cat` reads in one of its containers; nil if none can do that.
    func listeners(in pod: CoreV1.Pod) async -> [Listener]? {
        guard self.probes else { return nil }
        for name in pod.spec.containers.map(\.name) {
            let table = await self.fromNode("the ports of \(pod.title)") {
                [client = self.session.client] in
                // The exit code does not count, since a kernel without IPv6 lacks the second file.
                let command = ["cat", "/proc/net/tcp", "/proc/net/tcp6"]
                return try await client.exec(command, inPod: pod.name, namespace: pod.namespace, container: name).output
            }
            if let table, table.contains("local_address") { return Self.listeners(table) }
        }
        // The containers of a pod that is not ready may just have ended.
        guard pod.isReady else { return nil }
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
