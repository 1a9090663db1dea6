internal import Core
internal import KubernetesAPI
internal import KubernetesClient
internal import Logging
internal import Logs
internal import RPC

/// Notifies pods of changes in the runtime (the PLEG). It follows the runtime's event stream if there is one, and
/// otherwise polls once a second. It also relists periodically, in case an event was lost.
struct RuntimeWatcher: Sendable {
    /// The result of the last relist.
    private struct Listing {
        /// The IDs and states of sandboxes and containers, by their pod's UID.
        var states: [String: Set<String>] = [:]
        var began: Instant?
    }

    let context: KubeletContext
    let pods: PodManager

    private static let pollInterval = Duration.seconds(1)
    private static let pollsBetweenEvents = 60
    private static let checkInterval = Duration.seconds(60)

    private static let loopName = "runtime watcher"

    private var cri: CRIClient { self.context.cri }
    private var clock: any WallClock { self.context.clock }
    private var logger: Logger { self.context.logger }

    func run() async {
        var seen = Listing()
        while !Task.isCancelled {
            if await self.follow(seen) { continue }
            // A runtime without events is asked for them again now and then: it may have been replaced by a newer one.
            await Loop.run(Self.loopName) {
                for _ in 0..<Self.pollsBetweenEvents where !Task.isCancelled {
                    await self.check(&seen)
                    try? await Loop.rest { try await self.clock.sleep(for: Self.pollInterval) }
                }
            }
        }
    }

    /// Follows the events until they end; false when the runtime has none.
    private func follow(_ seen: Listing) async -> Bool {
        let reader = self.cri.events()
        let doubt = WakeupSignal()
        let hasEvents = try? await race {
            do {
                while let event = try await reader.next() { self.pass(on: event, doubt) }
                return true
            } catch {
                if (error as? GRPCStatus)?.code == .unimplemented { return false }
                try? await self.clock.sleep(for: Self.pollInterval)
                return true
            }
        } against: {
            var seen = seen
            // The second relist comes soon, because the stream may start a moment after the first.
            var interval = Self.pollInterval
            await Loop.run(Self.loopName) {
                while !Task.isCancelled {
                    await self.check(&seen)
                    await doubt.wait(atMost: interval, on: self.clock)
                    interval = Self.checkInterval
                }
            }
            return true
        }
        return hasEvents == true
    }

    /// Passes an event to its pod. Some runtimes name no pod for a removed container, which triggers a full relist.
    private func pass(on event: CRI.ContainerEventResponse, _ doubt: WakeupSignal) {
        let uid = event.podSandboxStatus.metadata.uid
        guard !uid.isEmpty else { return doubt.signal() }
        let step: RuntimeEvent.Step? =
            switch event.containerEventType {
            case .containerCreatedEvent: .created
            case .containerStartedEvent: .started
            case .containerStoppedEvent: .stopped
            case .containerDeletedEvent: .deleted
            default: nil
            }
        self.pods.runtimeChanged(uid: uid, step.map { RuntimeEvent(id: event.containerId, step: $0) })
    }

    /// Lists all sandboxes and containers, and notifies the pods whose state has changed since the last relist.
    private func check(_ seen: inout Listing) async {
        let counters = self.context.counters
        let start = self.clock.steady()
        if let last = seen.began { counters.relistIntervals.record(start - last) }
        seen.began = start
        defer { counters.relistDurations.record(self.clock.steady() - start) }
        do throws(CRIError) {
            var now: [String: Set<String>] = [:]
            for sandbox in try await self.cri.listPodSandboxes() {
                guard let uid = sandbox.labels[KubernetesLabel.podUID] else { continue }
                now[uid, default: []].insert("\(sandbox.id) \(sandbox.state.rawValue)")
            }
            for container in try await self.cri.listContainers() {
                guard let uid = container.labels[KubernetesLabel.podUID] else { continue }
                now[uid, default: []].insert("\(container.id) \(container.state.rawValue)")
            }
            for uid in Set(now.keys).union(seen.states.keys).sorted() where now[uid] != seen.states[uid] {
                self.pods.runtimeChanged(uid: uid, nil)
            }
            seen.states = now
            self.logger.succeeded(to: "list containers")
        } catch {
            self.logger.failed(to: "list containers", cause: error, holdsUpLoop: true)
        }
    }
}
