internal import Core
internal import KubernetesAPI

/// The containers of a pod's spec: their images, their starts and restarts with CrashLoopBackOff, and their probes.
struct PodContainers: Sendable {
    /// The state of the machine's other parts that decisions rest on.
    struct Facts {
        let desired: DesiredPod
        let observation: PodObservation
        /// The status as last computed, or that of an earlier kubelet.
        let status: CoreV1.PodStatus
        let stops: ContainerStops

        /// True if all regular containers have run, but the runtime has lost some that the status still records, and
        /// no restart policy would start one again.
        var hasLostContainers: Bool {
            let policies = self.desired.containers.map { $0.restartPolicy ?? self.desired.restartPolicy }
            guard policies.allSatisfy({ $0 == .never }) else { return false }
            let open = self.desired.containers.filter { self.observation.latest($0.name)?.state != .exited }
            return !open.isEmpty
                && open.allSatisfy { container in
                    self.observation.latest(container.name) == nil
                        && self.status.containerStatuses.contains {
                            $0.name == container.name && $0.hasRun && !$0.awaitsPodRestart
                        }
                }
        }
    }

    /// A container that is to be stopped while its pod goes on.
    struct Kill {
        var container: ObservedContainer
        var message: String
        /// The probe's own grace period, if it has one.
        var grace: Duration?
        var restarts = true
    }

    /// The state of each container, by name.
    private(set) var tracks: [String: ContainerTrack] = [:]
    /// The exit times on the steady clock, by container ID.
    private var exitTimes: [String: Instant] = [:]
    /// The backoff of a container that has not crashed yet.
    private let crashBackOff: ExpiringBackoff

    init(_ desired: DesiredPod, crashBackOffMax: Duration) {
        self.crashBackOff = .crashLoop(max: crashBackOffMax)
        self.track(desired)
        for container in desired.initContainers + desired.containers {
            self.tracks[container.name]?.size = ContainerSize(container, in: desired.pod.spec)
            self.tracks[container.name]?.crashBackOff = self.crashBackOff
        }
    }

    /// True while any container is being created and started.
    var isStarting: Bool { self.tracks.values.contains(where: \.isStarting) }

    /// Applies a change of the spec. A new image or size may be the cure of a crash loop, and ends its backoff.
    mutating func update(from old: DesiredPod, to desired: DesiredPod) {
        self.track(desired)
        for container in desired.initContainers + desired.containers {
            guard let before = old.container(container.name) else { continue }
            if before.image != container.image { self.tracks[container.name]?.image.startOver() }
            let size = ContainerSize(container, in: desired.pod.spec).effective
            let resized = size.differences(from: ContainerSize(before, in: old.pod.spec).effective)
            guard before.image != container.image || !resized.isEmpty else { continue }
            self.tracks[container.name]?.crashBackOff = self.crashBackOff
        }
    }

    /// Adds the containers that are new in the spec.
    private mutating func track(_ desired: DesiredPod) {
        for container in desired.initContainers {
            self.track(container.name, as: container.isSidecar ? .sidecar : .initial)
        }
        for container in desired.containers { self.track(container.name, as: .main) }
        for container in desired.ephemeralContainers { self.track(container.name, as: .ephemeral) }
        for image in desired.imageVolumes { self.track(image.name, as: .volume) }
    }

    private mutating func track(_ name: String, as role: ContainerTrack.Role) {
        self.tracks[name, default: ContainerTrack(name: name, role: role)].role = role
    }

    /// Brings exit times and probes in line with what runs.
    /// - Parameter wallLead: the lead of the runtime's clock over the steady one.
    mutating func sync(with facts: Facts, wallLead: Duration, now: Instant) {
        func steady(_ moment: Instant) -> Instant { min(moment - wallLead, now) }
        let exits = facts.observation.containers.filter { $0.state == .exited }.map { container in
            (container.id, self.exitTimes[container.id] ?? steady(container.finishedAt ?? container.createdAt))
        }
        self.exitTimes = Dictionary(exits) { first, _ in first }
        for container in facts.desired.initContainers + facts.desired.containers {
            guard let track = self.tracks[container.name] else { continue }
            guard let latest = facts.observation.latest(container.name), latest.state == .running else {
                self.tracks[container.name]?.probes = nil
                continue
            }
            guard track.probes?.containerID != latest.id, !track.isStarting else { continue }
            // The container gets no probes, so that it is neither started nor ready while it is being killed.
            if track.hasFailedPostStart { continue }
            let statuses = facts.status.containerStatuses + facts.status.initContainerStatuses
            let old = statuses.first { $0.containerID.hasSuffix(latest.id) }
            let startedAt = latest.startedAt.map(steady) ?? now
            self.tracks[container.name]?.probes = ContainerProbes(
                container,
                id: latest.id,
                startedAt: startedAt,
                wasStarted: old?.started ?? false,
                wasReady: old?.ready ?? false
            )
        }
    }

    func lifecycle(given facts: Facts) -> PodLifecycle {
        PodLifecycle(
            initContainers: facts.desired.initContainers,
            containers: facts.desired.containers,
            ephemeralContainers: facts.desired.ephemeralContainers,
            restartPolicy: facts.desired.restartPolicy,
            observation: facts.observation,
            tracks: self.tracks
        )
    }

    /// The moments at which a retry or a probe is due.
    func dueMoments(in observation: PodObservation?, now: Instant) -> [Instant?] {
        var moments = self.nextProbes
        for (name, track) in self.tracks {
            moments.append(track.retryAt)
            moments += track.image.dueMoments
            if let latest = observation?.latest(name), latest.state == .exited, !track.isStarting {
                moments.append(track.crashBackOff.retry(after: self.exitTimes[latest.id] ?? now))
            }
        }
        return moments
    }

    // MARK: Starts

    /// Starts the containers one at a time, in the given order. A postStart hook delays the containers after it.
    mutating func startNext(
        of containers: [CoreV1.Container],
        in sandbox: ObservedSandbox,
        given facts: Facts,
        now: Instant,
        into actions: inout [PodAction]
    ) {
        for container in containers {
            guard self.start(container, in: sandbox, given: facts, now: now, into: &actions) == .moveOn else { return }
        }
    }

    private enum StartStep { case moveOn, hold }

    private mutating func start(
        _ container: CoreV1.Container,
        in sandbox: ObservedSandbox,
        given facts: Facts,
        now: Instant,
        into actions: inout [PodAction]
    ) -> StartStep {
        let name = container.name
        guard let track = self.tracks[name] else { return .moveOn }
        let latest = facts.observation.latest(name)
        if let retryAt = track.retryAt, retryAt > now { return .moveOn }
        if let latest, facts.stops.contains(latest.id) { return .moveOn }
        if let latest, latest.sandboxID == sandbox.id, latest.state == .exited,
            self.isBackingOff(after: latest, in: facts.desired.pod, now: now, into: &actions)
        {
            return .moveOn
        }
        var images: [String: String] = [:]
        for image in [container] + facts.desired.imageVolumes(of: container) {
            images[image.name] = self.tracks[image.name]?.image.ensure(for: image, now: now, into: &actions)
            guard images[image.name] == nil else { continue }
            guard let reason = self.tracks[image.name]?.image.problem else { return .hold }
            if image.name != name { self.tracks[name]?.problem = reason }
            return .moveOn
        }
        self.tracks[name]?.isStarting = true
        self.tracks[name]?.retryAt = nil
        self.tracks[name]?.size = ContainerSize(container, in: facts.desired.pod.spec)
        if let latest, latest.state == .exited, self.countsForBackOff(latest, given: facts) {
            self.tracks[name]?.crashBackOff.advance(failure: self.exitTimes[latest.id] ?? now, now: now)
        }
        let known = facts.observation.containers.filter { $0.name == name }
        let stale = known.filter { $0.state == .created || $0.state == .unknown }
        let restartCount = Self.restartCount(of: name, given: facts)
        let request = StartRequest(
            name: name,
            sandboxID: sandbox.id,
            attempt: known.map { $0.attempt.plus(1) }.max() ?? UInt32(clamping: restartCount),
            restartCount: restartCount,
            images: images,
            replacing: stale.map(\.id)
        )
        actions.append(.startContainer(request))
        return .hold
    }

    /// False for a first run that the kubelet has killed. Kubernetes' kubelet replaces it before it sees it exit.
    private func countsForBackOff(_ run: ObservedContainer, given facts: Facts) -> Bool {
        run.id != self.tracks[run.name]?.stoppedForRestart || facts.observation.previous(to: run) != nil
    }

    /// The restart count of the next container of a name.
    private static func restartCount(of name: String, given facts: Facts) -> Int32 {
        if let latest = facts.observation.containers.first(where: { $0.name == name }) {
            return latest.state == .created ? latest.restartCount : latest.restartCount.plus(1)
        }
        let statuses = facts.status.containerStatuses + facts.status.initContainerStatuses
        guard let old = statuses.first(where: { $0.name == name }) else { return 0 }
        return old.containerID.isEmpty ? old.restartCount : old.restartCount.plus(1)
    }

    private mutating func isBackingOff(
        after latest: ObservedContainer,
        in pod: CoreV1.Pod,
        now: Instant,
        into actions: inout [PodAction]
    ) -> Bool {
        let name = latest.name
        guard let track = self.tracks[name] else { return false }
        let failure = self.exitTimes[latest.id] ?? now
        guard let retryAt = track.crashBackOff.retry(after: failure), retryAt > now else { return false }
        let id = "\(pod.metadata.name)_\(pod.metadata.namespace)(\(pod.metadata.uid))"
        let delay = DurationText.rounded(track.crashBackOff.current)
        let text = "back-off \(delay) restarting failed container=\(name) pod=\(id)"
        self.tracks[name]?.problem = WaitingReason("CrashLoopBackOff", text)
        if track.announcedCrash != latest.id {
            self.tracks[name]?.announcedCrash = latest.id
            let message = "Back-off restarting failed container \(name) in pod \(id)"
            actions.append(.event(.warning("BackOff", message, fieldPath: track.fieldPath)))
        }
        return true
    }

    mutating func didStart(
        _ name: String,
        wasCreated: Bool,
        failure: StartFailure?,
        now: Instant,
        into actions: inout [PodAction]
    ) {
        guard var track = self.tracks[name] else { return }
        precondition(track.isStarting, "the start of \(name) has ended, but was not under way")
        let path = track.fieldPath
        track.isStarting = false
        if wasCreated {
            actions.append(.event(.normal("Created", "Container created", fieldPath: path)))
        }
        if let failure {
            track.problem = WaitingReason(failure.stage.rawValue, failure.message)
            track.retryAt = now + .seconds(10)
        } else {
            track.problem = nil
            track.retryAt = nil
        }
        // By the next attempt, garbage collection may have removed the image.
        track.image.forget()
        switch failure?.stage {
        case nil:
            track.image.resetBackOff()
            actions.append(.event(.normal("Started", "Container started", fieldPath: path)))
        case .postStart:
            actions.append(.event(.normal("Started", "Container started", fieldPath: path)))
            actions.append(.event(.warning("FailedPostStartHook", failure?.message ?? "", fieldPath: path)))
        case .config, .create, .run:
            actions.append(.event(.warning("Failed", "Error: \(failure?.message ?? "")", fieldPath: path)))
            // The images of volumes may be gone.
            for (volume, other) in self.tracks where other.role == .volume { self.tracks[volume]?.image.forget() }
        }
        self.tracks[name] = track
    }

    /// Retries starts that failed on their configuration, because a ConfigMap, Secret or Service has changed.
    mutating func retryConfigErrors(now: Instant) {
        for (name, track) in self.tracks where track.problem?.reason == StartFailure.Stage.config.rawValue {
            self.tracks[name]?.retryAt = now
        }
    }

    // MARK: Images

    mutating func updateImage(of name: String, _ change: (inout ImagePull) -> Void) {
        guard let index = self.tracks.index(forKey: name) else { return }
        change(&self.tracks.values[index].image)
    }

    mutating func showImageBackOffs(of desired: DesiredPod, now: Instant, into actions: inout [PodAction]) {
        let containers = desired.initContainers + desired.containers + desired.ephemeralContainers
        for container in containers + desired.imageVolumes {
            self.tracks[container.name]?.image.showBackOff(for: container, now: now, into: &actions)
        }
    }

    // MARK: Probes

    var nextProbes: [Instant?] { self.tracks.values.map(\.probes?.nextRun) }

    mutating func runProbes(given facts: Facts, now: Instant, into actions: inout [PodAction]) {
        for container in facts.desired.initContainers + facts.desired.containers {
            guard var probes = self.tracks[container.name]?.probes,
                facts.observation.latest(container.name)?.state == .running
            else { continue }
            probes.isStopping = facts.stops.contains(probes.containerID)
            for kind in probes.begin(now: now) {
                actions.append(.probe(container: container.name, id: probes.containerID, kind))
            }
            self.tracks[container.name]?.probes = probes
        }
    }

    mutating func didProbe(
        _ kind: ProbeKind,
        of name: String,
        id: String,
        with outcome: ProbeOutcome,
        now: Instant,
        into actions: inout [PodAction]
    ) {
        guard var track = self.tracks[name], track.probes?.containerID == id else { return }
        let counted = track.probes?.finish(kind, outcome, now: now) ?? outcome
        self.tracks[name] = track
        let path = track.fieldPath
        switch counted {
        case .success: break
        case .warning(let text):
            let message = "\(kind.rawValue) probe warning: \(text)"
            actions.append(.event(.warning("ProbeWarning", message, fieldPath: path)))
        case .failure(let text), .timeout(let text):
            let message = "\(kind.rawValue) probe failed: \(text)"
            actions.append(.event(.warning("Unhealthy", message, fieldPath: path)))
        case .error(let text):
            let message = "\(kind.rawValue) probe errored and resulted in unknown state: \(text)"
            actions.append(.event(.warning("Unhealthy", message, fieldPath: path)))
        }
    }

    // MARK: Running containers

    /// Returns the containers to kill, because a startup or liveness probe failed or their spec changed. Init
    /// containers other than sidecars always run to completion.
    func kills(given facts: Facts) -> [Kill] {
        (facts.desired.initContainers + facts.desired.containers).compactMap { container in
            guard let (latest, track) = self.running(container.name, given: facts), track.role != .initial else {
                return nil
            }
            func message(_ cause: String, restarts: Bool) -> String {
                if track.role == .sidecar { return "Init container \(container.name) \(cause)" }
                return "Container \(container.name) \(cause)" + (restarts ? ", will be restarted" : "")
            }
            if let kind = track.probes?.deadly, track.probes?.containerID == latest.id {
                let restarts = container.restartPolicy ?? facts.desired.restartPolicy != .never
                let text = message("failed \(kind.rawValue.lowercased()) probe", restarts: restarts)
                let probe = kind == .startup ? container.startupProbe : container.livenessProbe
                let grace = probe?.terminationGracePeriodSeconds.map { Duration.wished(seconds: $0) }
                return Kill(container: latest, message: text, grace: grace, restarts: restarts)
            }
            guard !latest.hash.isEmpty, latest.hash != ContainerHash.of(container) else { return nil }
            return Kill(container: latest, message: message("definition changed", restarts: true))
        }
    }

    mutating func willRestart(_ container: ObservedContainer) {
        self.tracks[container.name]?.stoppedForRestart = container.id
    }

    /// Returns, in order, the containers whose actual resources differ from their allocated ones.
    func resizes(given facts: Facts) -> [PodResize.Change] {
        (facts.desired.initContainers + facts.desired.containers).compactMap { container in
            guard let (latest, track) = self.running(container.name, given: facts), let given = track.size else {
                return nil
            }
            let size = ContainerSize(container, in: facts.desired.pod.spec)
            return PodResize.Change(of: latest, from: given, to: size, policies: container.resizePolicy)
        }
    }

    mutating func didResize(to given: [String: ContainerSize]) {
        for (name, size) in given { self.tracks[name]?.size = size }
    }

    /// The container of a name, if it runs and is neither being started nor being stopped.
    private func running(_ name: String, given facts: Facts) -> (ObservedContainer, ContainerTrack)? {
        guard let latest = facts.observation.latest(name), latest.state == .running,
            !facts.stops.contains(latest.id), let track = self.tracks[name], !track.isStarting
        else { return nil }
        return (latest, track)
    }
}
