internal import Logs

/// Logs the failures of one `ObjectFeed`, and their end.
struct FeedLog {
    private let logger: Logger?
    private let scope: InformerScope
    private let allowsUnserved: Bool
    private var isFailing = false
    private var isOpen = false
    /// The number of watches in a row that were accepted, and then failed before their first event.
    private var brokenWatches = 0

    /// - Parameter allowsUnserved: true if it is no failure that the server does not know the resource.
    init(_ scope: InformerScope, allowsUnserved: Bool, logger: Logger?) {
        self.scope = scope
        self.allowsUnserved = allowsUnserved
        self.logger = logger
    }

    private var object: String {
        let parts = ["\(self.scope.resource.groupResource)", self.scope.namespace ?? "", self.scope.fieldSelector]
        return parts.filter { !$0.isEmpty }.joined(separator: " ")
    }

    /// Notes that the server has accepted a watch. On a quiet collection that is the only sign of a recovery.
    mutating func opened() {
        self.isOpen = true
        if self.brokenWatches < 2 { self.recover() }
    }

    /// Notes an event, or the regular end of a watch.
    mutating func received() {
        self.isOpen = false
        self.brokenWatches = 0
        self.recover()
    }

    mutating func failed(_ error: any Error) {
        if self.isOpen { self.brokenWatches += 1 }
        self.isOpen = false
        let status = error as? StatusError
        let isUnserved = status?.isNotFound == true
        if status?.isExpired == true {
            self.logger?.info(
                "the watch has expired, so the objects are listed again",
                metadata: ["object": "\(self.object)"]
            )
        }
        if status?.isExpired == true || isUnserved && self.allowsUnserved { return self.recover() }
        self.isFailing = true
        // The informer of a custom resource outlives its definition for a moment.
        let delay = Duration.seconds(isUnserved ? 60 : 3)
        self.logger?.failed(to: "list and watch", self.object, cause: error, logAfter: delay, holdsUpLoop: true)
    }

    /// Notes that the feed has ended.
    func close() {
        if self.isFailing { self.logger?.ceased(to: "list and watch", self.object) }
    }

    private mutating func recover() {
        guard self.isFailing else { return }
        self.isFailing = false
        self.logger?.succeeded(to: "list and watch", self.object)
    }
}
