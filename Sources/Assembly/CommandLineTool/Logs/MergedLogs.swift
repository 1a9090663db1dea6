internal import ClientSession
internal import Core
internal import KubernetesAPI
internal import KubernetesClient
internal import Synchronization

/// Prints the logs of several containers as one.
struct MergedLogs: Sendable {
    /// The time of the last line that was printed, by container ID.
    typealias Positions = [String: Instant]

    /// One log.
    struct Source: Sendable {
        /// The ID of the container's latest run; nil if it has not started.
        var id: String?
        var prefix: [UInt8]
        var request: APIRequest
    }

    private static let colours = Mutex(TextMap<TerminalStyle.Rendition>())

    let session: Session
    /// The parameters that choose the lines of the logs that exist at the start.
    let range: [(name: String, value: String)]
    let container: String?
    let takesAllContainers: Bool
    let showsSource: Bool
    let showsTime: Bool
    let streamsMax: Int

    /// Prints what the pods have logged so far, in time order.
    func printPresent(of pods: [CoreV1.Pod]) async -> (positions: Positions, failures: [any Error]) {
        await self.printPresent(of: pods.flatMap(self.sources), last: .max)
    }

    /// Prints the last lines of all sources together, in time order.
    func printPresent(of sources: [Source], last count: Int) async -> (positions: Positions, failures: [any Error]) {
        var positions = Positions()
        var failures = [any Error]()
        var all = [(line: TimedLines.Line, source: Source)]()
        // The logs are read one after the other, since streams that wait their turn would stall their connection.
        for source in sources {
            await failures.collect {
                var lines = try await self.open(source, self.range)
                positions[source.id ?? ""] = Instant(nanosecondsSinceEpoch: 0)
                while let line = try await lines.next() {
                    all.append((line, source))
                    positions[source.id ?? ""] = line.time
                }
            }
        }
        for (line, source) in all.sorted(by: { $0.line.time < $1.line.time }).suffix(count) {
            self.write(line, of: source)
        }
        return (positions, failures)
    }

    /// Prints new lines as they come, also of containers that start later. Returns when all pods have finished.
    func follow(_ scope: InformerScope, from positions: Positions) async throws {
        let streams = Atomic(0)
        let writing = Mutex(())
        try await withThrowingDiscardingTaskGroup { group in
            var followed = Set<String>()
            var isOver = [String: Bool]()
            let feed = ObjectFeed(scope, client: self.session.client) { CoreV1.Pod(underlying: $0) }
            try await feed.wait(clock: SystemWallClock()) { change in
                for source in change.present.flatMap(self.sources) {
                    guard let id = source.id, followed.insert(id).inserted else { continue }
                    guard streams.add(1, ordering: .relaxed).oldValue < self.streamsMax else {
                        throw self.tooManyStreams
                    }
                    group.addTask { @Sendable in
                        defer { streams.subtract(1, ordering: .relaxed) }
                        await self.follow(source, after: positions[id]) { line in
                            writing.withLock { _ in self.write(line, of: source) }
                        }
                    }
                }
                if case .remove(let pod) = change { isOver[pod.metadata.uid] = nil }
                // A pod that is being deleted is likely to be replaced.
                for pod in change.present {
                    isOver[pod.metadata.uid] =
                        pod.status.hasTerminalPhase && pod.metadata.deletionTimestamp == nil
                }
                return isOver.isEmpty ? !scope.fieldSelector.isEmpty : isOver.values.allSatisfy(\.self)
            }
        }
    }

    /// Prints the new lines of a fixed set of sources, until all of them have ended.
    func follow(_ sources: [Source], from positions: Positions) async throws {
        guard sources.count <= self.streamsMax else { throw self.tooManyStreams }
        let writing = Mutex(())
        await withDiscardingTaskGroup { group in
            for source in sources {
                group.addTask { @Sendable in
                    await self.follow(source, after: positions[source.id ?? ""]) { line in
                        writing.withLock { _ in self.write(line, of: source) }
                    }
                }
            }
        }
    }

    private var tooManyStreams: CommandError {
        CommandError("there are more than \(self.streamsMax) logs to follow: raise --max-log-requests")
    }

    private func follow(_ source: Source, after position: Instant?, show: (TimedLines.Line) -> Void) async {
        let start = position.map {
            $0.secondsSinceEpoch == 0 ? self.range : [("sinceTime", TimeText.encode(seconds: $0.secondsSinceEpoch))]
        }
        do {
            var lines = try await self.open(source, (start ?? []) + [("follow", "true")])
            while let line = try await lines.next() {
                if position.map({ line.time > $0 }) ?? true { show(line) }
            }
        } catch {
            if !Task.isCancelled { self.session.terminal.writeError(CommandError.describe(error) + "\n") }
        }
    }

    private func open(_ source: Source, _ query: [(name: String, value: String)]) async throws -> TimedLines {
        var request = source.request
        request.query += query + [("timestamps", "true")]
        return TimedLines(try await self.session.client.stream(request))
    }

    private func write(_ line: TimedLines.Line, of source: Source) {
        self.session.terminal.write(source.prefix + (self.showsTime ? line.stamp : []) + line.text + [0x0A])
    }

    /// Gives each source the next colour, so that the first five all differ.
    private static func colour(of title: String) -> TerminalStyle.Rendition {
        let all: [TerminalStyle.Rendition] = [.green, .yellow, .cyan, .magenta, .blue]
        return Self.colours.withLock { known in
            let colour = known[title] ?? all[known.count % all.count]
            known[title] = colour
            return colour
        }
    }

    private func sources(of pod: CoreV1.Pod) -> [Source] {
        let all =
            (pod.spec.initContainers + pod.spec.containers).map(\.name)
            + pod.spec.ephemeralContainers.map(\.ephemeralContainerCommon.name)
        let one = self.container ?? (try? PodContainer.choose(nil, in: pod, quiet: true, self.session.terminal))?.name
        return (self.takesAllContainers ? all : [one ?? ""]).map { name in
            let status = pod.status.allContainerStatuses.first { $0.name == name }
            let title = "[pod/\(pod.metadata.name)/\(name)] "
            let prefix = TerminalStyle.output.paint(title, Self.colour(of: title))
            return Source(
                id: status?.state.waiting == nil
                    ? status?.containerID.nonEmpty : status?.lastState.terminated?.containerID,
                prefix: self.showsSource ? Array(prefix.utf8) : [],
                request: APIRequest.stream("log", of: pod.key, container: name)
            )
        }
    }
}
