import Core
import Documents
import KubernetesAPI
import Logging
import NIOCore
import Store
import Synchronization
import TestSupport
import Testing
import Transport
import Wire

@testable import APIServer

struct WatchTranscriptTests {
    @Test(arguments: try Transcript.all(in: "WatchTranscripts"))
    func watchesAreToldAsRecorded(_ transcript: Transcript) async throws {
        let driver = try WatchDriver()
        defer { driver.stop() }
        try await transcript.play { try await driver.execute($0) }
    }

    @Test(arguments: [63, 64])
    func changesAreGatheredOnlyAfterManyWatchersWereWoken(_ watchers: Int) async throws {
        let driver = try WatchDriver()
        defer { driver.stop() }
        func told(_ line: String) async throws -> Int {
            try await driver.execute(Transcript.Command(line[...])).count { $0.contains("ADDED") }
        }
        _ = try await told("watch unconcerned ns labelSelector=app%3Dother")
        for number in 0..<watchers { _ = try await told("watch w\(number) ns") }
        var counts: [Int] = []
        for line in ["put ns a", "put ns b", "put ns c", "wait 4ms"] { counts.append(try await told(line)) }
        #expect(counts == (watchers == 63 ? [63, 63, 63, 0] : [64, 0, 0, 128]))
    }
}

/// Plays store and clients to the watch cache of pods. After each command all tasks run until none can go on, so that
/// a client without output was told nothing. The empty store has revision 1.
private final class WatchDriver {
    private let store = MemoryStore()
    private let clock = ManualWallClock()
    private let executor = ManualExecutor()
    private let service: ResourceService
    private let codec: StorageCodec
    private var clients: [String: WatchingClient] = [:]
    private var tasks: [Task<Void, Never>] = []

    init() throws {
        let logger = Logger(label: "test") { _ in SwiftLogNoOpLogHandler() }
        let watchCaches = WatchCaches(store: self.store, budget: CacheBudget(), clock: self.clock, logger: logger)
        let stored = StoredObjects(
            catalog: ResourceCatalog(),
            store: self.store,
            eventLeases: EventLeases(clock: self.clock),
            servers: RemoteServers(logger: logger),
            routesToEndpoints: false,
            clock: self.clock
        )
        self.service = ResourceService(
            stored: stored,
            watchCaches: watchCaches,
            admission: AdmissionChain(steps: []),
            features: FeatureGates(),
            clock: self.clock,
            random: SeededGenerator(seed: 1),
            logger: logger
        )
        self.codec = try #require(stored.podsByNode).codec
        self.spawn { await watchCaches.run() }
    }

    func stop() {
        for task in self.tasks { task.cancel() }
        self.executor.runUntilIdle()
    }

    func execute(_ command: Transcript.Command) async throws -> [String] {
        let before = try await self.store.currentRevision()
        switch command.name {
        case "watch": try self.watch(command)
        case "put", "delete", "flood": try await self.write(command)
        case "put-other": _ = try await self.store.put(Array("/other".utf8), [], expectedModRevision: nil, lease: 0)
        case "compact": try await self.store.compact(at: try command.word(0, as: Int64.self))
        case "forget-previous": self.store.state.withLock { $0.history[$0.history.count - 1].previous = nil }
        case "break-store": for watch in self.store.state.withLock({ $0.watches }) { watch.cancel() }
        case "stall": try #require(self.clients[try command.word(0)]).stall()
        case "resume": try #require(self.clients[try command.word(0)]).resume()
        case "wait": self.clock.advance(by: try command.duration(0))
        case "shut-down": self.service.watchCaches.endClients()
        default: throw Transcript.Failure("unknown command")
        }
        self.executor.runUntilIdle()
        let revision = try await self.store.currentRevision()
        let told = self.clients.sorted { $0.key < $1.key }.flatMap { name, client in
            client.takeLines().map { "\(name): \($0)" }
        }
        return (revision == before ? [] : ["revision \(revision)"]) + told
    }

    /// `watch CLIENT [NAMESPACE]`, with the query as options.
    private func watch(_ command: Transcript.Command) throws {
        let namespace = command.words.dropFirst().first.map { "/namespaces/\($0)" } ?? ""
        let query = command.options.map { "&\($0)=\($1)" }.sorted().joined()
        let target = "/api/v1\(namespace)/pods?watch=1\(query)"
        let call = try self.service.resolve(ServerRequest(method: "GET", target: target, time: self.clock.now()))
        let client = WatchingClient()
        self.clients[try command.word(0)] = client
        self.spawn { [service] in
            do {
                let response = try await service.watch(call, service.encoder(call, .json))
                if case .stream(_, let write) = response.body { try await write(client) }
                client.note("ends")
            } catch {
                client.note("fails: \((error as? StatusError)?.status.message ?? "\(error)")")
            }
        }
    }

    /// `put`, `delete` or `flood NAMESPACE NAME`. A flood is more than the cache's window holds.
    private func write(_ command: Transcript.Command) async throws {
        var pod = try command.patching(CoreV1.Pod())
        pod.metadata.namespace = try command.word(0)
        pod.metadata.name = try command.word(1)
        let key = self.codec.keys.key(namespace: pod.metadata.namespace, name: pod.metadata.name)
        guard command.name != "delete" else { return _ = try await self.store.delete(key, expectedModRevision: nil) }
        let isFlood = command.name == "flood"
        if isFlood { pod.status.message = String(repeating: "x", count: EventWindow.Limits().largeBytesMax / 2) }
        let bytes = try self.codec.encode(pod.underlying)
        for _ in 0..<(isFlood ? 3 : 1) {
            _ = try await self.store.put(key, bytes, expectedModRevision: nil, lease: 0)
            self.executor.runUntilIdle()
        }
    }

    private func spawn(_ work: @escaping @Sendable () async -> Void) {
        self.tasks.append(Task(executorPreference: self.executor) { await work() })
    }
}

/// Runs the tasks that prefer it only when asked, on the caller's thread, in the order in which they became ready.
private final class ManualExecutor: TaskExecutor {
    private let jobs = Mutex<[UnownedJob]>([])

    func enqueue(_ job: consuming ExecutorJob) {
        let job = UnownedJob(job)
        self.jobs.withLock { $0.append(job) }
    }

    func runUntilIdle() {
        while let job = self.jobs.withLock({ $0.isEmpty ? nil : $0.removeFirst() }) {
            job.runSynchronously(on: self.asUnownedTaskExecutor())
        }
    }
}

/// The far end of a watch, which notes each event in a line.
private final class WatchingClient: ResponseStream {
    private let lines = Mutex<[String]>([])
    private let gate = Mutex<StartGate?>(nil)

    func stall() { self.gate.withLock { $0 = StartGate() } }

    func resume() { self.gate.withLock { $0.take() }?.open() }

    func note(_ line: String) { self.lines.withLock { $0.append(line) } }

    func takeLines() -> [String] { self.lines.withLock { exchange(&$0, with: []) } }

    func cancel(after timeout: Duration) {}

    func write(_ bytes: ByteBuffer) async throws {
        try await self.gate.withLock { $0 }?.pass()
        let event = try JSONParser.parse(Array(bytes.readableBytesView))
        let type = event["type"]?.string ?? ""
        let object = event["object"]?.encoded ?? []
        guard type != "ERROR" else {
            let status = try MetaV1.Status(json: object)
            return self.note("ERROR \(status.code) \(status.reason)")
        }
        let metadata = try CoreV1.Pod(json: object).metadata
        var words = [type, "\(metadata.name)@\(metadata.resourceVersion)"]
        words += metadata.labels.map { "\($0)=\($1)" }.sorted()
        if metadata.annotations["k8s.io/initial-events-end"] == "true" { words.append("initial-events-end") }
        self.note(words.joined(separator: " "))
    }
}
