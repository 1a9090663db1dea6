internal import Core
internal import KubernetesAPI
internal import KubernetesClient
internal import Logging
internal import Logs
internal import Synchronization

/// Carries out what a pod's status manager decides, one write after the other.
///
/// State: `Mutex`; `run` belongs to one task.
final class StatusWriter: Sendable {
    /// The result of a status write.
    enum Answer: Sendable {
        /// The write succeeded, and this is the stored object.
        case stored(CoreV1.Pod)
        /// The write conflicted with another change, and this is the current object.
        case overtaken(CoreV1.Pod)
        /// There is no such object.
        case vanished
    }

    private let manager = Mutex(StatusManager())
    private let wakeup = WakeupSignal()

    /// True if no status is left to write.
    var isWritten: Bool { if case .write = self.manager.withLock({ $0.next }) { false } else { true } }

    /// The status that the kubelet reports; nil until it has computed one.
    var reported: CoreV1.PodStatus? { self.manager.withLock { $0.status } }

    /// Updates the status manager, and wakes the writer if there is work.
    func update(_ body: (inout StatusManager) -> Void) {
        let step = self.manager.withLock { manager in
            body(&manager)
            return manager.next
        }
        if step != .wait { self.wakeup.signal() }
    }

    /// Writes until the pod's object is to be deleted, or the task is cancelled.
    /// - Returns: whether it is to be deleted.
    func run(_ cluster: any PodCluster, clock: any WallClock, logger: Logger) async -> Bool {
        var backoff = Backoff(first: .milliseconds(100), max: .seconds(10))
        while !Task.isCancelled {
            switch self.manager.withLock({ $0.next }) {
            case .wait: await self.wakeup.wait()
            case .delete: return true
            case .write(let object):
                let name = "\(object.metadata.namespace)/\(object.metadata.name)"
                do {
                    try await self.write(object, cluster)
                    logger.succeeded(to: "update pod status", name)
                    backoff.reset()
                } catch {
                    logger.failed(to: "update pod status", name, cause: error)
                    try? await clock.sleep(for: backoff.next())
                }
            }
        }
        return false
    }

    private func write(_ object: CoreV1.Pod, _ cluster: any PodCluster) async throws {
        do {
            let answer = try await cluster.writeStatus(of: object)
            self.manager.withLock { manager in
                switch answer {
                case .stored(let stored): manager.stored(stored, for: object)
                case .overtaken(let current): manager.overtaken(by: current)
                case .vanished: manager.vanished()
                }
            }
        } catch let error as StatusError where error.isInvalid {
            self.manager.withLock { $0.refused(object) }
            throw error
        }
    }
}
