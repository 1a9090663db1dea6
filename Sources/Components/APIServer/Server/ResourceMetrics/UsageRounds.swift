internal import Core
internal import KubernetesAPI

/// Schedules the scrapes of kubelets, and keeps their results.
///
/// The first round starts with the first request, and the second soon after, so that there are rates. Then the rounds
/// become less frequent. A node whose kubelet fails has no usage until it has answered twice again.
struct UsageRounds: Sendable {
    /// The time between rounds, once they are regular.
    static let interval = Duration.seconds(15)
    /// The idle timeout: scraping continues this long after the last request.
    private static let interest = Duration.seconds(300)
    /// Maximum time the first request waits for unresponsive kubelets.
    private static let firstScrapeTimeout = Duration.seconds(3)
    /// The maximum number of concurrent scrapes.
    private static let workersMax = 64

    private var asked: Instant?
    private var began: Instant?
    private var pauses = Backoff(first: .seconds(1), max: Self.interval)
    private var nodes: Set<String> = []
    private var histories: [String: UsageHistory] = [:]
    private var failed: Set<String> = []
    private var queue: [CoreV1.Node] = []
    private var busy: Set<String> = []
    private var workers = 0

    /// The usage history of a node and its pods.
    subscript(node: String) -> UsageHistory? { self.histories[node] }

    /// Records a request for metrics, which keeps the scraping going.
    mutating func ask(now: Instant) { self.asked = now }

    /// True if no client has asked for metrics within the idle timeout.
    func isIdle(now: Instant) -> Bool {
        self.asked.map { now - $0 >= Self.interest } ?? true
    }

    /// Begins a round over all nodes except those whose last scrape is still running.
    /// - Returns: the number of additional workers to start, and the time until the next round.
    mutating func begin(_ nodes: [CoreV1.Node], now: Instant) -> (workers: Int, pause: Duration) {
        let names = Set(nodes.map(\.metadata.name))
        self.nodes = names
        self.histories = self.histories.filter { names.contains($0.key) }
        self.failed.formIntersection(names)
        self.queue = nodes.filter { !self.busy.contains($0.metadata.name) }
        self.began = self.began ?? now
        let more = min(self.queue.count, Self.workersMax - self.workers)
        self.workers += more
        return (more, self.pauses.next())
    }

    /// The next node for a worker, whose work is over when there is none.
    mutating func take() -> CoreV1.Node? {
        guard let node = self.queue.popLast() else {
            self.workers -= 1
            return nil
        }
        self.busy.insert(node.metadata.name)
        return node
    }

    /// Records the result of a node's scrape; `reading` is nil if the scrape failed.
    mutating func note(_ reading: KubeletReading?, of node: String) {
        self.busy.remove(node)
        self.histories[node] = reading.map { UsageHistory($0, after: self.histories[node]) }
        if reading == nil { self.failed.insert(node) } else { self.failed.remove(node) }
    }

    /// True if requests can be answered: every node's usage is known or has timed out.
    func isSettled(now: Instant) -> Bool {
        guard let began = self.began else { return false }
        return self.nodes.allSatisfy { node in
            guard !self.failed.contains(node), self.histories[node]?.node == nil else { return true }
            return now - began >= (self.histories[node] == nil ? Self.firstScrapeTimeout : Self.interval)
        }
    }
}
