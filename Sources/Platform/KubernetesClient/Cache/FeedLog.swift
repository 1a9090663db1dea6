internal import Logs

/// Logs the failures of one `ObjectFeed`, and their end.
struct FeedLog {
    private let logger: Logger?
    private let scope: InformerScope
    private let allowsUnserved: Bool
    private var isFailing = false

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

    mutating func failed(_ error: any Error) {
        let status = error as? StatusError
        let isUnserved = status?.isNotFound == true
        if status?.isExpired == true {
            self.logger?.info(
                "the watch has expired, so the objects are listed again",
                metadata: ["object": "\(self.object)"]
            )
        }
        if status?.isExpired == true || isUnserved && self.allowsUnserved { return self.succeeded() }
        self.isFailing = true
        // The informer of a custom resource outlives its definition for a moment.
        let delay = Duration.seconds(isUnserved ? 60 : 3)
        self.logger?.failed(to: "list and watch", self.object, cause: error, logAfter: delay, holdsUpLoop: true)
    }

    /// Notes that the feed has ended.
    func close() {
        if self.isFailing { self.logger?.ceased(to: "list and watch", self.object) }
    }

    /// Notes that the failures, if there were any, have ended.
    mutating func succeeded() {
        guard self.isFailing else { return }
        self.isFailing = false
        self.logger?.succeeded(to: "list and watch", self.object)
    }
}
