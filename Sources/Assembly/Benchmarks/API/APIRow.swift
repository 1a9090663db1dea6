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
        /// Reads of large ConfigMaps.
        case listLarge
        /// Every client watches all objects of a collection.
        case watchAll
        /// Every client watches the pods of its own node.
        case watchOwnNode
        /// The opening of such watches, without any event.
        case openWatch
        /// Discovery requests for one group version, or for all groups at once.
        case discovery(ofAll: Bool)
        /// Reads of custom objects: of one, or of all.
        case custom(isList: Bool)
        case listOf(APIWorkload, APIForm, query: String)
        /// One list, after each of its objects has changed.
        case firstListOf(APIWorkload, APIForm, query: String)
        case write(APIWorkload, Write)
    }

    enum Write: Sendable {
        case new
        case change
        case status
    }

    var kind: Kind
    var name: String
    /// The number of client connections or watchers.
    var clients = 1
    /// The number of objects in the listed collection, or of events; otherwise 0.
    var size = 0

    /// At version 0 kube-apiserver answers from its watch cache, whatever etcd it has.
    private static let cached = "?resourceVersion=0"
    private static let nothing = "labelSelector=none%3Dsuch"

    var title: String {
        let isWatch = self.kind == .watchAll || self.kind == .watchOwnNode
        return "\(self.name), \(self.clients) client\(self.clients == 1 ? "" : "s")"
            + (self.size > 0 ? ", \(self.size) \(isWatch ? "events" : "objects")" : "")
    }

    /// All rows in the order in which they are measured: those on a small server first.
    static func all(_ sizes: APISizes) -> [APIRow] {
        let crowd = sizes.crowd
        let events = sizes.events
        let pods = sizes.pods
        let small = [1, 50].flatMap { clients in
            [
                APIRow(kind: .create, name: "create", clients: clients),
                APIRow(kind: .get(.protobuf), name: "get", clients: clients),
                APIRow(kind: .get(.json), name: "get-json", clients: clients),
                APIRow(kind: .update, name: "update", clients: clients),
                APIRow(kind: .patch, name: "patch", clients: clients),
                APIRow(kind: .delete, name: "delete", clients: clients),
            ]
        }
        let others = [
            APIRow(kind: .discovery(ofAll: false), name: "discovery"),
            APIRow(kind: .discovery(ofAll: true), name: "discovery-all"),
            APIRow(kind: .custom(isList: false), name: "get-custom", clients: 50),
            APIRow(kind: .custom(isList: true), name: "list-custom", size: sizes.objects),
            APIRow(kind: .openWatch, name: "watch-open", clients: crowd),
            APIRow(kind: .watchAll, name: "watch", clients: 200, size: events),
            APIRow(kind: .watchAll, name: "watch-crowd", clients: crowd, size: max(events * 200 / max(crowd, 200), 1)),
            APIRow(kind: .watchOwnNode, name: "watch-own-node", clients: crowd, size: min(events, max(crowd / 10, 1))),
            APIRow(kind: .list(.protobuf, query: Self.cached), name: "list", size: pods),
            APIRow(kind: .list(.json, query: Self.cached), name: "list-json", size: pods),
            APIRow(kind: .list(.protobuf, query: "?limit=500"), name: "list-page", size: pods),
            APIRow(kind: .list(.json, query: "?limit=500"), name: "list-page-json", size: pods),
            APIRow(kind: .list(.protobuf, query: "?" + Self.nothing), name: "list-nothing", size: pods),
            APIRow(kind: .listLarge, name: "list-large", clients: 10, size: sizes.large),
        ]
        return small + Self.workloads(size: sizes.objects) + others
    }

    private static func workloads(size: Int) -> [APIRow] {
        let all = Self.cached
        let none = "\(Self.cached)&\(Self.nothing)"
        // kubectl asks for pages of the latest state. Changing all objects takes long, so those rows have fewer.
        let page = "?limit=500"
        let fewer = max(size / 5, 1)
        return [
            APIRow(kind: .listOf(.site, .json, query: none), name: "custom-nothing", size: size),
            APIRow(kind: .listOf(.site, .json, query: all), name: "custom-all", size: size),
            APIRow(kind: .listOf(.site, .table, query: all), name: "custom-table", size: size),
            APIRow(kind: .listOf(.deployment, .table, query: all), name: "deployment-table", size: size),
            APIRow(kind: .listOf(.deployment, .json, query: none), name: "deployment-nothing", size: size),
            APIRow(kind: .listOf(.site, .json, query: ""), name: "custom-latest", size: size),
            APIRow(kind: .listOf(.site, .table, query: page), name: "custom-table-page", size: size),
            APIRow(kind: .listOf(.deployment, .table, query: page), name: "deployment-table-page", size: size),
            APIRow(kind: .firstListOf(.site, .json, query: none), name: "custom-nothing-first", size: fewer),
            APIRow(kind: .firstListOf(.site, .json, query: all), name: "custom-all-first", size: fewer),
            APIRow(kind: .firstListOf(.site, .table, query: all), name: "custom-table-first", size: fewer),
            APIRow(kind: .firstListOf(.deployment, .table, query: all), name: "deployment-table-first", size: fewer),
            APIRow(kind: .write(.site, .change), name: "custom-apply", clients: 4),
            APIRow(kind: .write(.site, .status), name: "custom-status", clients: 4),
            APIRow(kind: .write(.deployment, .new), name: "deployment-new", clients: 4),
            APIRow(kind: .write(.deployment, .change), name: "deployment-apply", clients: 4),
            APIRow(kind: .write(.pod, .new), name: "pod-create", clients: 4),
            APIRow(kind: .write(.pod, .status), name: "pod-status", clients: 4),
        ]
    }
}
