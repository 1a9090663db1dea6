internal import Documents

/// The `info` of verbose status calls: one JSON document with containerd's names, which `crictl inspect` prints and
/// tools look into.
struct VerboseInfo: Sendable {
    let context: RuntimeContext
    let records: RecordStore
    let images: ImageStore
    let shims: ShimTable
    let namespaces: SandboxNamespaces

    private static let runtimeType = "io.containerd.martlet.v1"

    func info(of record: ContainerRecord) async throws -> [String: String] {
        // A container that has exited has neither a process nor a bundle.
        let pid = try? await self.shims.state(of: record).pid
        let specification = try? JSONFile.read(
            JSONValue.self,
            at: self.context.paths.bundle(record.id) + "/config.json"
        )
        return try Self.info([
            "sandboxID": .string(record.sandboxID),
            "pid": .integer(record.state == .exited ? 0 : Int64(pid ?? 0)),
            "removing": .bool(false),
            "runtimeType": .string(Self.runtimeType),
            "config": JSONValue(record.config.underlying),
            "runtimeSpec": specification ?? .null,
        ])
    }

    func info(of record: SandboxRecord) async throws -> [String: String] {
        let files = self.context.paths.files(of: record)
        // Tools enter the pod through this PID. If the sandbox has no process, any of its containers' will do.
        var pid = self.namespaces.holder(of: record.id)?.pid ?? 0
        let running = self.records.containers(ofSandbox: record.id).first { $0.state == .running }
        if pid == 0, let running {
            pid = (try? await self.shims.state(of: running)).map { Int32(bitPattern: $0.pid) } ?? 0
        }
        let shared = [
            ("network", files.network), ("ipc", files.ipc), ("uts", files.uts), ("pid", files.processes),
            ("user", files.users),
        ]
        let namespaces = shared.compactMap { type, path in
            path.map { JSONValue.object(["type": .string(type), "path": .string($0)]) }
        }
        return try Self.info([
            "pid": .integer(Int64(pid)),
            "processStatus": .string(record.isReady ? "running" : "deleted"),
            "netNamespaceClosed": .bool(files.network != nil && !record.isReady),
            "runtimeHandler": .string(record.runtimeHandler),
            "runtimeType": .string(Self.runtimeType),
            "config": JSONValue(record.config.underlying),
            "runtimeSpec": .object(["linux": .object(["namespaces": .array(namespaces)])]),
            "cniResult": record.network?.result ?? .null,
        ])
    }

    func info(of image: ImageRecord) throws -> [String: String] {
        let specification = try JSONFile.decode(
            JSONValue.self,
            from: try self.images.content.read(image.id),
            "configuration \(image.id)"
        )
        let diffIDs = try self.images.configuration(image).rootfs.diffIDs
        let layers = LayerStore.chain(diffIDs.map { (blob: $0, diffID: $0) })
        return try Self.info([
            "chainID": .string(layers.last?.chainID.description ?? ""), "imageSpec": specification,
        ])
    }

    private static func info(_ members: JSONObject) throws -> [String: String] {
        ["info": String(decoding: try JSONFile.encode(JSONValue.object(members)), as: UTF8.self)]
    }
}

extension JSONValue {
    /// Converts a protobuf message, with the field names of its schema as keys.
    fileprivate init(_ message: Message) {
        var members: JSONObject = [:]
        for entry in message.setFields {
            guard let field = message.schema.field(number: Int(entry.number)) else { continue }
            members[field.name] = JSONValue(entry.value)
        }
        self = .object(members)
    }

    private init(_ value: Wire.Value) {
        self =
            switch value {
            case .bool(let value): .bool(value)
            case .int(let value): .integer(value)
            case .uint(let value): .integer(Int64(clamping: value))
            case .double(let value): .double(value)
            case .string(let value): .string(value)
            case .bytes(let value): .string(String(decoding: value, as: UTF8.self))
            case .message(let value): JSONValue(value)
            case .list(let values): .array(values.map { JSONValue($0) })
            case .map(let values): .object(JSONObject(byKey: values.dictionary { JSONValue($0) }))
            }
    }
}
