internal import FoundationEssentials
internal import Identity
internal import KubernetesAPI
internal import KubernetesClient
internal import Wire

/// The routing table, stored as Secrets in `kube-system`. They are the only Secrets that a node may read for ingress.
///
/// A table that is too large for one Secret is split into parts. The first, the head, is written last and has the
/// digest of the whole, by which a reader detects parts that do not belong together.
package enum PublishedTable {
    package static let namespace = "kube-system"
    /// The names of the Secrets, the head's first.
    package static let names = ["martlet-ingress"] + (1..<16).map { "martlet-ingress-\($0)" }

    static let head = ObjectKey(namespace: Self.namespace, name: Self.names[0])
    /// The size limit of one part, because a Secret holds 1 MiB.
    private static let partBytesMax = 1_000_000

    /// Returns the Secrets for a table. An empty table gives a head without data, so a missing head means that somebody
    /// else deleted it.
    static func secrets(for table: RoutingTable, coder: TableCoder = TableCoder()) throws -> [CoreV1.Secret] {
        guard !table.ports.isEmpty else { return [Self.secret(0, data: [:])] }
        let bytes = try coder.encode(table)
        guard bytes.count <= Self.names.count * Self.partBytesMax else {
            throw IngressError("publish the routing table: its \(bytes.count) bytes are too many")
        }
        var secrets = stride(from: 0, to: bytes.count, by: Self.partBytesMax).enumerated().map { number, start in
            Self.secret(number, data: ["table": Array(bytes[start...].prefix(Self.partBytesMax))])
        }
        secrets[0].data["digest"] = Self.digest(bytes)
        secrets[0].data["parts"] = Array("\(secrets.count)".utf8)
        return secrets
    }

    /// The bytes that a part of a table takes when it is published.
    static func size(of part: some Encodable) -> Int { (try? JSONEncoder().encode(part).count) ?? 0 }

    /// Returns the published size of a text, without its quotes and without encoding it.
    static func size(ofText text: String) -> Int {
        text.utf8.reduce(0) { $0 + ($1 < 0x20 ? 6 : "\"\\".utf8.contains($1) ? 2 : 1) }
    }

    /// Puts a table together.
    /// - Parameter part: reads a further Secret by its name.
    static func read(
        head: CoreV1.Secret,
        coder: TableCoder = TableCoder(),
        part: (String) async throws -> CoreV1.Secret
    ) async throws -> RoutingTable {
        guard var bytes = head.data["table"] else { return RoutingTable() }
        let count = Int(String(decoding: head.data["parts"] ?? [], as: UTF8.self)) ?? 1
        for name in Self.names.prefix(max(count, 1)).dropFirst() { bytes += try await part(name).data["table"] ?? [] }
        return try await offloaded { [bytes] in
            guard Self.digest(bytes) == head.data["digest"] else {
                throw IngressError("read the routing table: its parts do not have its digest")
            }
            return try coder.decode(bytes)
        }
    }

    private static func digest(_ bytes: [UInt8]) -> [UInt8] {
        Array(HashName.sha256(String(decoding: bytes, as: UTF8.self)).utf8)
    }

    private static func secret(_ number: Int, data: [String: [UInt8]]) -> CoreV1.Secret {
        CoreV1.Secret {
            $0.metadata.namespace = Self.namespace
            $0.metadata.name = Self.names[number]
            $0.data = data
        }
    }
}

extension SharedInformers {
    /// An informer of the published table's head.
    func tableHead() throws -> Informer<CoreV1.Secret> {
        let head = PublishedTable.head
        return try self.informer(namespace: head.namespace, fieldSelector: "metadata.name=\(head.name)")
    }
}
