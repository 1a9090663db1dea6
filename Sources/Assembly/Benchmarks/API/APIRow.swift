/// One workload of the API server benchmark, which is one row of its results.
struct APIRow: Hashable, Sendable {
    enum Kind: Hashable, Sendable {
        case create
        case get(APIForm)
        case update
        case patch
        case delete
        /// Reads of all pods.
        case list(APIForm, query: String)
        /// Reads of 100 MB.
        case listLarge
        /// Every client watches all objects of a collection.
        case watchAll
        /// Every client watches the pods of its own node.
        case watchOwnNode
        /// Discovery requests for one group version, or for all groups at once.
        case discovery(ofAll: Bool)
        /// Reads of custom objects: of one, or of all.
        case custom(isList: Bool)
    }

    var kind: Kind
    var name: String
    /// The number of client connections or watchers.
    var clients: Int

    /// All rows in the order in which they are measured: those on a small server first.
    static let all: [APIRow] =
        [1, 50].flatMap { clients in
            [
                APIRow(kind: .create, name: "create", clients: clients),
                APIRow(kind: .get(.protobuf), name: "get", clients: clients),
                APIRow(kind: .get(.json), name: "get-json", clients: clients),
                APIRow(kind: .update, name: "update", clients: clients),
                APIRow(kind: .patch, name: "patch", clients: clients),
                APIRow(kind: .delete, name: "delete", clients: clients),
            ]
        } + [
            APIRow(kind: .discovery(ofAll: false), name: "discovery", clients: 1),
            APIRow(kind: .discovery(ofAll: true), name: "discovery-all", clients: 1),
            APIRow(kind: .custom(isList: false), name: "get-custom", clients: 50),
            APIRow(kind: .custom(isList: true), name: "list-custom", clients: 1),
            APIRow(kind: .watchAll, name: "watch", clients: 200),
            APIRow(kind: .watchAll, name: "watch", clients: 5_000),
            APIRow(kind: .watchOwnNode, name: "watch-own-node", clients: 5_000),
            // At version 0 kube-apiserver answers from its watch cache, whatever etcd it has.
            APIRow(kind: .list(.protobuf, query: "?resourceVersion=0"), name: "list", clients: 1),
            APIRow(kind: .list(.json, query: "?resourceVersion=0"), name: "list-json", clients: 1),
            APIRow(kind: .list(.protobuf, query: "?limit=500"), name: "list-page", clients: 1),
            APIRow(kind: .list(.json, query: "?limit=500"), name: "list-page-json", clients: 1),
            APIRow(kind: .list(.protobuf, query: "?labelSelector=none%3Dsuch"), name: "list-nothing", clients: 1),
            APIRow(kind: .listLarge, name: "list-large", clients: 10),
        ]

    var title: String { "\(self.name), \(self.clients) client\(self.clients == 1 ? "" : "s")" }
}
