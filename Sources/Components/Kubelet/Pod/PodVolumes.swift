internal import Core

/// The mounting of a pod's volumes: once before the sandbox, and again whenever their content is out of date.
struct PodVolumes: Sendable {
    private enum State {
        case unmounted, mounting
        /// `refreshAt` is the time at which a token in the volumes must be renewed.
        case mounted(refreshAt: Instant?)
        case failed(retryAt: Instant)
    }

    /// One mount runs at a time; a request that comes meanwhile has it repeated.
    private enum Mount { case none, running, toRepeat }

    private static let backOff = BackOff(initial: .milliseconds(500), max: .seconds(122))
    /// The time that other pods' volumes get to detach from a full node.
    private static let limitPatience = Duration.seconds(120)

    private var state = State.unmounted
    private var mount = Mount.none
    /// The downward API values that the volumes show, or will when they are made.
    private var texts: [String?] = []
    private var backOff = Self.backOff
    /// The time since which every mount has failed for the attachment limit.
    private var limitedSince: Instant?

    var isMounted: Bool { if case .mounted = self.state { true } else { false } }

    /// True while the volumes are being mounted or refreshed.
    var isMounting: Bool { self.mount != .none }

    var nextDue: Instant? {
        switch self.state {
        case .unmounted, .mounting: nil
        case .mounted(let refreshAt): refreshAt
        case .failed(let retryAt): retryAt
        }
    }

    mutating func plan(for desired: DesiredPod, now: Instant, into actions: inout [PodAction]) {
        switch self.state {
        case .unmounted: self.state = .mounting
        case .failed(let retryAt) where retryAt <= now: self.state = .mounting
        case .mounted(let refreshAt?) where refreshAt <= now: self.state = .mounted(refreshAt: nil)
        // A running pod's labels, annotations and resources may change.
        case .mounted where self.texts != desired.volumeTexts: break
        case .mounting, .mounted, .failed: return
        }
        self.requestMount(for: desired, into: &actions)
    }

    /// Refreshes the volumes after a ConfigMap or Secret has changed, and retries a mount that failed.
    mutating func refresh(for desired: DesiredPod, now: Instant, into actions: inout [PodAction]) {
        if case .failed = self.state { self.state = .failed(retryAt: now) }
        // A mount that is in progress may have read the old content.
        if self.isMounted || self.isMounting { self.requestMount(for: desired, into: &actions) }
    }

    /// - Parameter desired: nil for a pod that terminates, whose volumes are not renewed.
    mutating func didMount(
        _ result: Result<Instant?, OperationError>,
        for desired: DesiredPod?,
        now: Instant,
        into actions: inout [PodAction]
    ) {
        precondition(self.isMounting, "a mount that was not under way ended with \(result) in \(self.state)")
        let isOutdated = self.mount == .toRepeat
        self.mount = .none
        if isOutdated, let desired { self.requestMount(for: desired, into: &actions) }
        switch result {
        case .success(let refreshAt):
            self.state = .mounted(refreshAt: refreshAt)
            self.backOff = Self.backOff
        case .failure(let error):
            self.backOff.advance(failure: now, now: now)
            self.state = .failed(retryAt: self.backOff.retry(after: now) ?? now)
            actions.append(.event(.warning("FailedMount", error.description)))
        }
    }

    /// Returns the pod's end if its mounts keep failing for the node's attachment limit, so that its controller can
    /// replace it on another node (KEP-4876).
    mutating func rejection(after result: Result<Instant?, OperationError>, now: Instant) -> PodEnd? {
        guard case .failure(let error) = result, error.isAttachmentLimit else {
            self.limitedSince = nil
            return nil
        }
        let since = self.limitedSince ?? now
        self.limitedSince = since
        guard now - since >= Self.limitPatience else { return nil }
        let message = "Node has reached its volume attachment limit, rejecting pod. \(error)"
        return .rejection("VolumeAttachmentLimitExceeded", message)
    }

    mutating func unmount(into actions: inout [PodAction]) {
        // A failed mount is unmounted too, because the volumes before the failure are still mounted.
        if case .unmounted = self.state { return }
        self.state = .unmounted
        actions.append(.unmountVolumes)
    }

    private mutating func requestMount(for desired: DesiredPod, into actions: inout [PodAction]) {
        guard self.mount == .none else { return self.mount = .toRepeat }
        self.mount = .running
        self.texts = desired.volumeTexts
        actions.append(.mountVolumes)
    }
}
