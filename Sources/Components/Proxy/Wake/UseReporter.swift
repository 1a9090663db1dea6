internal import Core
internal import Documents
internal import KubernetesAPI
internal import KubernetesClient
internal import Logging
internal import Logs
internal import Synchronization
internal import Wire

/// Tells the sleep controller which Services are in use on this node. The report is an annotation of the node's own
/// Lease, so that it needs no new rights, and no node can speak for another.
///
/// State: `Mutex` for the latest report.
final class UseReporter: Sendable {
    private static let annotation = "martlet.io/services-in-use"
    /// The interval at which a report is repeated, in case the Lease was replaced.
    private static let resyncInterval = Duration.seconds(60)

    private let state = Mutex<(report: String?, isSet: Bool)>((nil, false))
    private let wakeup = WakeupSignal()

    /// Sets the report. Nil withdraws it, which keeps all workloads from going to sleep.
    func set(_ report: String?) {
        let former = self.state.withLock { exchange(&$0, with: (report, true)) }
        if !former.isSet || former.report != report { self.wakeup.signal() }
    }

    /// Writes the reports until cancelled. Before the first one it makes no request, and has no timer.
    func run(node: String, client: KubernetesClient, clock: any WallClock, logger: Logger) async throws {
        await self.wakeup.wait()
        while true {
            try Task.checkCancellation()
            let report = self.state.withLock { $0.report }
            var annotations = JSONObject()
            annotations[Self.annotation] = report.map(JSONValue.string) ?? JSONValue.null
            let patch: JSONValue = ["metadata": ["annotations": .object(annotations)]]
            do {
                let _: CoordinationV1.Lease = try await client.patch(
                    namespace: "kube-node-lease",
                    name: node,
                    patchType: .merge,
                    bytes: patch.encoded
                )
                logger.succeeded(to: "report the Services in use")
            } catch {
                logger.failed(to: "report the Services in use", cause: error)
                try await clock.sleep(for: .seconds(1))
                continue
            }
            if report == nil {
                await self.wakeup.wait()
            } else {
                await self.wakeup.wait(orTickEvery: Self.resyncInterval, on: clock)
            }
        }
    }
}
