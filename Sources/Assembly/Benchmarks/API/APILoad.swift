internal import NIOCore
internal import Synchronization
internal import Transport

/// Generates the load of each benchmark row on one API server.
struct APILoad: Sendable {
    typealias Step = @Sendable (Int) async throws -> Void

    let target: APITarget
    /// The time limit of a row.
    let duration: Duration
    /// The number of pods in each list.
    let podCount: Int
    /// The number of events that watchers receive.
    let eventCount: Int

    /// The maximum number of objects that a row creates and deletes, over all of its clients.
    private static let deletesMax = 20_000

    func prepare() async throws {
        for (path, body) in APIObjects.setup { try await self.target.send("POST", path: path, body: body) }
        try await self.target.send("POST", path: APIObjects.configMaps, body: APIObjects.configMap("read"))
    }

    func run(_ row: APIRow) async throws -> APIResult {
        let target = self.target
        switch row.kind {
        case .create:
            return try await self.measure(row) { client in
                { step in
                    let name = "create-\(row.clients)-\(client)-\(step)"
                    let body = APIObjects.configMap(name)
                    try await target.send("POST", path: APIObjects.configMaps, body: body, client: client)
                }
            }
        case .get(let form):
            let path = APIObjects.configMaps + "/read"
            return try await self.measure(row) { client in
                { _ in try await target.send("GET", path: path, accept: form, client: client) }
            }
        case .update: return try await self.changes(row, "PUT")
        case .patch: return try await self.changes(row, "PATCH")
        case .delete: return try await self.deletes(row)
        case .list(let form, let query):
            try await self.makePods()
            return try await self.measure(row) { client in
                { _ in try await target.send("GET", path: APIObjects.pods + query, accept: form, client: client) }
            }
        case .listLarge:
            try await Self.spread(over: 10, count: APIObjects.largeCount) { number, client in
                try await target.send(
                    "POST",
                    path: APIObjects.large,
                    body: APIObjects.large("large-\(number)"),
                    client: client
                )
            }
            return try await self.measure(row) { client in
                { _ in try await target.send("GET", path: APIObjects.large, client: client) }
            }
        case .discovery(let ofAll):
            let (path, form) = ofAll ? ("/apis", APIForm.discovery) : ("/apis/apps/v1", .json)
            return try await self.measure(row) { client in
                { _ in try await target.send("GET", path: path, accept: form, client: client) }
            }
        case .custom(let isList):
            try await self.makeCustomObjects()
            let path = APIObjects.customObjects + (isList ? "" : "/c-0")
            return try await self.measure(row) { client in
                { _ in try await target.send("GET", path: path, accept: .json, client: client) }
            }
        case .watchAll, .watchOwnNode: return try await WatchFanOut(load: self).run(row)
        }
    }

    private func changes(_ row: APIRow, _ method: String) async throws -> APIResult {
        let target = self.target
        return try await self.measure(row) { client in
            let name = "\(row.name)-\(row.clients)-\(client)"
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
    private func deletes(_ row: APIRow) async throws -> APIResult {
        let target = self.target
        let each = max(min(Self.deletesMax, 2_000 * row.clients) / row.clients, 1)
        try await Self.spread(over: 50, count: each * row.clients) { number, client in
            let name = "delete-\(row.clients)-\(number / each)-\(number % each)"
            try await target.send("POST", path: APIObjects.configMaps, body: APIObjects.configMap(name), client: client)
        }
        return try await self.measure(row, stepsMax: each) { client in
            { step in
                let path = "\(APIObjects.configMaps)/delete-\(row.clients)-\(client)-\(step)"
                try await target.send("DELETE", path: path, client: client)
            }
        }
    }

    /// Creates the CRD and the custom objects for the list rows, unless they exist.
    private func makeCustomObjects() async throws {
        let (target, json) = (self.target, APIForm.json.rawValue)
        let last = "\(APIObjects.customObjects)/c-\(APIObjects.customCount - 1)"
        if (try? await target.send("GET", path: last, accept: .json)) != nil { return }
        let (definitions, definition) = APIObjects.customDefinition
        try await target.send("POST", path: definitions, body: definition, type: json, accept: .json)
        let clock = ContinuousClock()
        let end = clock.now + .seconds(10)
        while (try? await target.send("GET", path: APIObjects.customObjects, accept: .json)) == nil, clock.now < end {
            try await clock.sleep(for: .milliseconds(20))
        }
        try await Self.spread(over: 50, count: APIObjects.customCount) { number, client in
            let object = APIObjects.custom("c-\(number)")
            let path = APIObjects.customObjects
            try await target.send("POST", path: path, body: object, type: json, accept: .json, client: client)
        }
    }

    /// Creates the pods for the list rows, unless they exist.
    private func makePods() async throws {
        let target = self.target
        let last = "\(APIObjects.pods)/listed-\(self.podCount - 1)"
        if (try? await target.send("GET", path: last)) != nil { return }
        try await Self.spread(over: 50, count: self.podCount - 1) { number, client in
            let pod = APIObjects.pod("listed-\(number)", bytes: APIObjects.podBytes)
            try await target.send("POST", path: APIObjects.pods, body: pod, client: client)
        }
        let pod = APIObjects.pod("listed-\(self.podCount - 1)", bytes: APIObjects.podBytes)
        try await target.send("POST", path: APIObjects.pods, body: pod)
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

    /// Runs the clients' steps until time or steps are used up.
    private func measure(
        _ row: APIRow,
        stepsMax: Int = .max,
        _ makeStep: @Sendable (Int) async throws -> Step
    ) async throws -> APIResult {
        var steps: [Step] = []
        for client in 0..<row.clients { steps.append(try await makeStep(client)) }
        let meter = APIMeter(self.target)
        let clock = ContinuousClock()
        let end = clock.now + self.duration
        let parts = try await withThrowingTaskGroup(of: [Duration].self) { group in
            for step in steps {
                group.addTask {
                    var values: [Duration] = []
                    var began = clock.now
                    while began < end, values.count < stepsMax {
                        try await step(values.count)
                        let now = clock.now
                        values.append(now - began)
                        began = now
                    }
                    return values
                }
            }
            var parts: [[Duration]] = []
            for try await part in group { parts.append(part) }
            return parts
        }
        let values = parts.flatMap(\.self)
        return meter.result(row, operations: values.count, values)
    }
}
