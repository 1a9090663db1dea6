internal import Core
internal import Logging
internal import Logs

/// Names the pods whose files do not answer, in the log and to the configuration's observer.
struct StuckPodReporter: Sendable {
    let context: KubeletContext

    private static let interval = Duration.seconds(5)

    /// Reports until cancelled.
    func run() async {
        // The first report replaces that of an earlier kubelet.
        var last: [BlockingWork.Stall]?
        repeat {
            let stalls = BlockingWork.stuckPods
            guard stalls != last else { continue }
            self.log(stalls, after: last ?? [])
            if await self.publish(stalls) { last = stalls }
        } while (try? await self.context.clock.tick(every: Self.interval)) != nil
    }

    private func log(_ stalls: [BlockingWork.Stall], after former: [BlockingWork.Stall]) {
        for stall in stalls {
            self.context.logger.failed(to: "access the files of pod", stall.pod, cause: stall, logAfter: .zero)
        }
        for pod in Set(former.map(\.pod)).subtracting(stalls.map(\.pod)).sorted() {
            self.context.logger.succeeded(to: "access the files of pod", pod)
        }
    }

    /// - Returns: false if the observer has failed.
    private func publish(_ stalls: [BlockingWork.Stall]) async -> Bool {
        guard let observer = self.context.configuration.stuckPodsObserver else { return true }
        do {
            try await FileThreads.run { try observer(stalls) }
            self.context.logger.succeeded(to: "record stuck pods")
            return true
        } catch {
            self.context.logger.failed(to: "record stuck pods", cause: error)
            return false
        }
    }
}
