internal import NIOCore
internal import Synchronization
internal import Transport

/// Generates the load of each benchmark row on one API server.
struct APILoad: Sendable {
    typealias Step = @Sendable (Int) async throws -> Void

    let target: APITarget
    let sizes: APISizes
    var round = 0

    func inRound(_ round: Int) -> APILoad { APILoad(target: self.target, sizes: self.sizes, round: round) }

    /// Returns a name for an object that no other row or round uses.
    func name(_ row: APIRow, _ number: Int) -> String { "\(row.name)-\(row.clients)-\(self.round)-\(number)" }

    /// The number of objects that each client creates or deletes. With a time limit instead, the faster server would
    /// hold more objects in the later rows.
    func count(_ row: APIRow) -> Int {
        max(Int(self.sizes.seconds * (row.clients < 50 ? 300 : 1_000)) / row.clients, 1)
    }

    func prepare() async throws {
        // In a whole cluster, a controller makes the service accounts too.
        for (path, body) in APIObjects.setup {
            try await self.target.send("POST", path: path, body: body, mayExist: true)
        }
        try await self.target.send("POST", path: APIObjects.configMaps, body: APIObjects.configMap("read"))
    }

    func run(_ row: APIRow) async throws -> [Reading] {
        let target = self.target
        switch row.kind {
        case .create:
            return try await self.measure(row, count: self.count(row)) { client in
                { step in
                    let body = APIObjects.configMap("\(self.name(row, client))-\(step)")
                    try await target.send("POST", path: APIObjects.configMaps, body: body, client: client)
                }
            }
        case .get(let form): return try await self.reads(row, APIObjects.configMaps + "/read", form: form)
        case .update: return try await self.changes(row, "PUT")
        case .patch: return try await self.changes(row, "PATCH")
        case .delete: return try await self.deletes(row)
        case .list(let form, let query):
            try await self.fill(APIObjects.pods, count: row.size) { name, client in
                let pod = APIObjects.pod(name, bytes: APIObjects.podBytes)
                try await target.send("POST", path: APIObjects.pods, body: pod, client: client)
            }
            return try await self.reads(row, APIObjects.pods + query, form: form)
        case .listLarge:
            try await self.fill(APIObjects.large, count: row.size) { name, client in
                try await target.send("POST", path: APIObjects.large, body: APIObjects.large(name), client: client)
            }
            return try await self.reads(row, APIObjects.large, form: .protobuf)
        case .discovery(let ofAll):
            return try await self.reads(row, ofAll ? "/apis" : "/apis/apps/v1", form: ofAll ? .discovery : .json)
        case .custom(let isList):
            let path = APIObjects.customObjects
            let json = APIForm.json.rawValue
            try await self.define(path, by: APIObjects.customDefinition)
            try await self.fill(path, count: self.sizes.objects) { name, client in
                let object = APIObjects.custom(name)
                try await target.send("POST", path: path, body: object, type: json, accept: .json, client: client)
            }
            return try await self.reads(row, path + (isList ? "" : "/listed-0"), form: .json)
        case .listOf(let workload, let form, let query):
            return try await self.lists(row, of: workload, form: form, query: query)
        case .firstListOf(let workload, let form, let query):
            return try await self.firstList(row, of: workload, form: form, query: query)
        case .write(let workload, let write): return try await self.writes(row, of: workload, write)
        case .openWatch: return try await WatchFanOut(load: self).measureOpening(row)
        case .watchAll, .watchOwnNode: return try await WatchFanOut(load: self).run(row)
        }
    }

    func reads(_ row: APIRow, _ path: String, form: APIForm) async throws -> [Reading] {
        // The first read fills the server's caches.
        if self.round == 0 { try await self.target.send("GET", path: path, accept: form) }
        return try await self.measure(row) { client in
            { _ in try await self.target.send("GET", path: path, accept: form, client: client) }
        }
    }

    private func changes(_ row: APIRow, _ method: String) async throws -> [Reading] {
        let target = self.target
        return try await self.measure(row) { client in
            let name = self.name(row, client)
            try await target.send("POST", path: APIObjects.configMaps, body: APIObjects.configMap(name))
            let path = "\(APIObjects.configMaps)/\(name)"
            return { step in
                if method == "PUT" {
                    try await target.send(
                        "PUT",
                        path: path,
                        body: APIObjects.configMap(name, revision: step + 1),
                        client: client
                    )
                } else {
                    let patch = Array(#"{"data":{"revision":"\#(step + 1)"}}"#.utf8)
                    let type = "application/strategic-merge-patch+json"
                    try await target.send("PATCH", path: path, body: patch, type: type, client: client)
                }
            }
        }
    }

    /// Creates ConfigMaps for each client, and then measures their deletion.
    private func deletes(_ row: APIRow) async throws -> [Reading] {
        let target = self.target
        let each = self.count(row)
        try await Self.spread(over: 50, count: each * row.clients) { number, client in
            let name = self.name(row, number)
            try await target.send("POST", path: APIObjects.configMaps, body: APIObjects.configMap(name), client: client)
        }
        return try await self.measure(row, count: each) { client in
            { step in
                let path = "\(APIObjects.configMaps)/\(self.name(row, client * each + step))"
                try await target.send("DELETE", path: path, client: client)
            }
        }
    }

    /// Creates a CRD unless its collection is served, and waits until it is.
    func define(_ collection: String, by definition: String) async throws {
        if await self.exists(collection + "?limit=1") { return }
        let path = "/apis/apiextensions.k8s.io/v1/customresourcedefinitions"
        let json = APIForm.json.rawValue
        try await self.target.send("POST", path: path, body: Array(definition.utf8), type: json, accept: .json)
        while await !self.exists(collection) { try await Task.sleep(for: .milliseconds(20)) }
    }

    /// Creates the objects of a collection that is to be listed, unless they exist.
    func fill(
        _ collection: String,
        count: Int,
        create: @escaping @Sendable (_ name: String, _ client: Int) async throws -> Void
    ) async throws {
        if await self.exists(collection + "/listed-0") { return }
        try await Self.spread(over: 20, count: count - 1) { try await create("listed-\($0 + 1)", $1) }
        try await create("listed-0", 0)
    }

    private func exists(_ path: String) async -> Bool {
        (try? await self.target.send("GET", path: path, accept: .json)) != nil
    }

    /// Calls `body` for each number below `count`, from `clients` concurrent tasks.
    static func spread(
        over clients: Int,
        count: Int,
        _ body: @escaping @Sendable (_ number: Int, _ client: Int) async throws -> Void
    ) async throws {
        try await withThrowingTaskGroup(of: Void.self) { group in
            for client in 0..<clients {
                group.addTask {
                    for number in stride(from: client, to: count, by: clients) { try await body(number, client) }
                }
            }
            try await group.waitForAll()
        }
    }

    /// Runs the clients' steps `count` times each, or else until the time is up.
    func measure(
        _ row: APIRow,
        count: Int? = nil,
        _ makeStep: @Sendable (Int) async throws -> Step
    ) async throws -> [Reading] {
        // No TLS handshake is to be measured.
        try await Self.spread(over: row.clients, count: self.round == 0 ? row.clients : 0) { _, client in
            try await self.target.send("GET", path: "/version", accept: .json, client: client)
        }
        var steps: [Step] = []
        for client in 0..<row.clients { steps.append(try await makeStep(client)) }
        let meter = APIMeter(self.target)
        let clock = ContinuousClock()
        let end = clock.now + .seconds(self.sizes.seconds)
        let values = try await Samples.durations(of: steps) { done, now in
            count.map { done < $0 } ?? (now < end || done == 0)
        }
        return meter.readings(operations: values.count, values)
    }
}
