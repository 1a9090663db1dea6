internal import Core
internal import KubernetesAPI

/// The state of one container's or image volume's image: its inspection, its pull according to the pull policy, and the
/// backoff after a failure.
struct ImagePull: Hashable, Sendable {
    private enum State: Hashable {
        case unknown
        /// `retrying` is the previous attempt's waiting reason, which is shown until this attempt has ended.
        case inspecting(retrying: WaitingReason?)
        case pulling(retrying: WaitingReason?)
        /// An inspection or a pull is under way for an image that is wanted no more.
        case outdated
        case present(reference: String)
        case failed(Failure, Recheck)
    }

    private struct Failure: Hashable {
        var reason: WaitingReason
        var retryAt: Instant
        /// The moment at which `ErrImagePull` becomes `ImagePullBackOff`; nil for other reasons.
        var backOffShownAt: Instant?
    }

    /// The check whether the image has arrived by other means while its pull backs off.
    private enum Recheck: Hashable {
        case never, running
        case due(Instant)
    }

    /// The interval of `Recheck`. Only pulls back off, so an image that is imported meanwhile is found this soon.
    private static let recheckInterval = Duration.seconds(10)
    private static let pullErrorShown = Duration.seconds(2)

    /// The container's place in the pod, for events.
    private let fieldPath: String
    private var state = State.unknown
    private var backOff = ExpiringBackoff.kubernetes

    init(fieldPath: String) {
        self.fieldPath = fieldPath
    }

    var isInspecting: Bool { if case .inspecting = self.state { true } else { false } }

    /// True during an inspection or a pull.
    var isUnderWay: Bool { if case .pulling = self.state { true } else { self.isInspecting } }

    /// The container's waiting reason if its image is unavailable.
    var problem: WaitingReason? {
        switch self.state {
        case .failed(let failure, _): failure.reason
        case .inspecting(let reason), .pulling(let reason): reason
        case .unknown, .outdated, .present: nil
        }
    }

    var dueMoments: [Instant?] {
        guard case .failed(let failure, let recheck) = self.state else { return [] }
        let recheckAt: Instant? = if case .due(let due) = recheck { due } else { nil }
        return [failure.retryAt, failure.backOffShownAt, recheckAt]
    }

    /// Returns the image reference to create the container from. If the image is not present yet, requests the next
    /// step and returns nil.
    mutating func ensure(for container: CoreV1.Container, now: Instant, into actions: inout [PodAction]) -> String? {
        switch self.state {
        case .present(let reference): return reference
        case .inspecting, .pulling, .outdated, .failed(_, .running): return nil
        case .failed(let failure, let recheck) where failure.retryAt > now:
            guard case .due(let due) = recheck, due <= now else { return nil }
            self.state = .failed(failure, .running)
        case .unknown, .failed:
            if let problem = ImageName.problem(with: container.image) {
                actions.append(self.warning(reason: "InspectFailed", message: problem))
                self.fail(WaitingReason("InvalidImageName", problem), of: container, now: now, into: &actions)
                return nil
            }
            self.state = .inspecting(retrying: self.problem)
        }
        actions.append(.inspectImage(container: container.name))
        return nil
    }

    mutating func didInspect(
        _ result: Result<PulledImage?, OperationError>,
        for container: CoreV1.Container,
        now: Instant,
        into actions: inout [PodAction]
    ) {
        switch self.state {
        case .failed(let failure, .running) where (try? result.get()) == nil:
            return self.state = .failed(failure, .due(now + Self.recheckInterval))
        case .inspecting, .failed(_, .running): break
        case .outdated: return self.forget()
        // The inspection was requested before `forget`, so its result is stale.
        case .unknown, .pulling, .present, .failed: return
        }
        switch result {
        case .failure(let error):
            let text = "Failed to inspect image \"\(container.image)\": \(error)"
            actions.append(self.warning(reason: "InspectFailed", message: text))
            self.fail(WaitingReason("ImageInspectError", text), of: container, now: now, into: &actions)
        case .success(let found?) where container.imagePullPolicy != .always:
            self.state = .present(reference: found.reference)
            let text =
                "Container image \"\(container.image)\" already present on machine and can be accessed by the pod"
            actions.append(.event(.normal("Pulled", text, fieldPath: self.fieldPath)))
        case .success where container.imagePullPolicy == .never:
            let text = "Container image \"\(container.image)\" is not present with pull policy of Never"
            actions.append(self.warning(reason: "ErrImageNeverPull", message: text))
            self.fail(WaitingReason("ErrImageNeverPull", text), of: container, now: now, into: &actions)
        case .success:
            self.state = .pulling(retrying: self.problem)
            let text = "Pulling image \"\(container.image)\""
            actions.append(.event(.normal("Pulling", text, fieldPath: self.fieldPath)))
            actions.append(.pullImage(container: container.name))
        }
    }

    mutating func didPull(
        _ result: Result<PulledImage, OperationError>,
        for container: CoreV1.Container,
        now: Instant,
        into actions: inout [PodAction]
    ) {
        guard self.state != .outdated else { return self.forget() }
        switch result {
        case .success(let image):
            self.state = .present(reference: image.reference)
            self.resetBackOff()
            let took = DurationText.rounded(image.duration)
            let text =
                "Successfully pulled image \"\(container.image)\" in \(took) (\(took) including waiting). "
                + "Image size: \(image.sizeBytes) bytes."
            actions.append(.event(.normal("Pulled", text, fieldPath: self.fieldPath)))
        case .failure(let error):
            let text = "Failed to pull image \"\(container.image)\": \(error)"
            actions.append(self.warning(reason: "Failed", message: text))
            self.fail(WaitingReason("ErrImagePull", error.description), of: container, now: now, into: &actions)
        }
    }

    /// Turns `ErrImagePull` into `ImagePullBackOff` after the error has been visible for a moment.
    mutating func showBackOff(for container: CoreV1.Container, now: Instant, into actions: inout [PodAction]) {
        guard case .failed(let failure, let recheck) = self.state, let due = failure.backOffShownAt, due <= now,
            failure.retryAt > now
        else { return }
        let text = "Back-off pulling image \"\(container.image)\""
        let reason = WaitingReason("ImagePullBackOff", "\(text): ErrImagePull: \(failure.reason.message)")
        self.state = .failed(Failure(reason: reason, retryAt: failure.retryAt), recheck)
        actions.append(.event(.normal("BackOff", text, fieldPath: self.fieldPath)))
        actions.append(self.warning(reason: "Failed", message: "Error: ImagePullBackOff"))
    }

    /// Makes the next start check the image again, according to its pull policy.
    mutating func forget() { self.state = .unknown }

    /// Discards the state and the backoff, because the container's image has changed.
    mutating func startOver() {
        self.resetBackOff()
        switch self.state {
        case .inspecting, .pulling, .outdated, .failed(_, .running): self.state = .outdated
        case .unknown, .present, .failed: self.state = .unknown
        }
    }

    mutating func resetBackOff() { self.backOff = .kubernetes }

    private mutating func fail(
        _ reason: WaitingReason,
        of container: CoreV1.Container,
        now: Instant,
        into actions: inout [PodAction]
    ) {
        self.backOff.advance(failure: now, now: now)
        let failure = Failure(
            reason: reason,
            retryAt: self.backOff.retry(after: now) ?? now,
            backOffShownAt: reason.reason == "ErrImagePull" ? now + Self.pullErrorShown : nil
        )
        let mayAppear = container.imagePullPolicy != .always && reason.reason != "InvalidImageName"
        self.state = .failed(failure, mayAppear ? .due(now + Self.recheckInterval) : .never)
        actions.append(self.warning(reason: "Failed", message: "Error: \(reason.reason)"))
    }

    private func warning(reason: String, message: String) -> PodAction {
        .event(.warning(reason, message, fieldPath: self.fieldPath))
    }
}
