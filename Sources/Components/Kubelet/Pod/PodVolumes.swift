internal import Core

/// The mounting of a pod's volumes: once before the sandbox, and again whenever their content is out of date.
///
/// Each volume has its own state. One that is mounted stays mounted until the pod ends, so a refresh that fails holds
/// up neither the containers nor the other volumes.
struct PodVolumes: Sendable {
    /// The state of one volume, or of the pod's directory.
    private struct Track {
        var isMounted = false
        var isUnderWay = false
        /// True if something has changed since the last attempt began.
        var isOutdated = true
        /// The time at which a failed attempt is repeated, or a token in the volume must be renewed.
        var dueAt: Instant?
        var backOff = PodVolumes.backOff
        /// The time since which every attempt has failed for the attachment limit.
        var limitedSince: Instant?

        /// Begins an attempt, if one is due.
        mutating func begin(now: Instant) -> Bool {
            guard !self.isUnderWay, self.isOutdated || self.dueAt.map({ $0 <= now }) ?? false else { return false }
            self.isUnderWay = true
            self.isOutdated = false
            self.dueAt = nil
            return true
        }

        mutating func finish(with result: Result<Instant?, OperationError>, now: Instant) {
            precondition(self.isUnderWay, "a mount that was not under way ended with \(result)")
            self.isUnderWay = false
            switch result {
            case .success(let refreshAt):
                self.isMounted = true
                self.dueAt = refreshAt
                self.backOff = PodVolumes.backOff
                self.limitedSince = nil
            case .failure(let error):
                self.backOff.advance(failure: now, now: now)
                self.dueAt = now + self.backOff.current
                self.limitedSince = error.isAttachmentLimit && !self.isMounted ? self.limitedSince ?? now : nil
            }
        }
    }

    private static let backOff = ExpiringBackoff(first: .milliseconds(500), max: .seconds(122))
    /// The time that other pods' volumes get to detach from a full node.
    private static let limitTimeout = Duration.seconds(120)
    /// The most volumes of one pod that are worked on at a time.
    private static let underWayMax = 16

    private var directory = Track()
    private var tracks: [String: Track] = [:]
    /// The unmounting of the volumes of a pod that has ended but is not deleted.
    private var teardown = Track()
    /// The downward API values that the volumes show, or will when they are made.
    private var texts: [String?] = []

    /// True while a volume is being mounted or refreshed.
    var isMounting: Bool { self.directory.isUnderWay || self.tracks.values.contains(where: \.isUnderWay) }

    var dueMoments: [Instant?] { [self.directory.dueAt] + self.tracks.values.map(\.dueAt) }

    var unmountRetryAt: Instant? { self.teardown.dueAt }

    /// True if all volumes are mounted, but for those that only ephemeral containers use.
    func areMounted(for desired: DesiredPod) -> Bool {
        self.directory.isMounted && desired.volumes.allSatisfy { $0.isOnlyForDebugging || self.isMounted($0.name) }
    }

    /// The names of the volumes that are still to be mounted.
    func missing(of desired: DesiredPod) -> Set<String> {
        Set(desired.volumes.lazy.map(\.name).filter { !self.isMounted($0) })
    }

    private func isMounted(_ name: String) -> Bool { self.tracks[name]?.isMounted ?? false }

    // MARK: Mounting

    mutating func plan(for desired: DesiredPod, now: Instant, into actions: inout [PodAction]) {
        if self.directory.begin(now: now) { actions.append(.prepareVolumes) }
        guard self.directory.isMounted else { return }
        // A running pod's labels, annotations and resources may change.
        if self.texts != desired.volumeTexts {
            self.texts = desired.volumeTexts
            for volume in desired.volumes where volume.isMadeOfObjects { self.tracks[volume.name]?.isOutdated = true }
        }
        var room = Self.underWayMax - self.tracks.values.count(where: \.isUnderWay)
        for volume in desired.volumes where room > 0 {
            guard self.tracks[volume.name, default: Track()].begin(now: now) else { continue }
            actions.append(.mountVolume(volume))
            room -= 1
        }
    }

    /// Marks as outdated the volumes that are made of API objects, and those with a pending retry or renewal.
    mutating func referencesChanged(of desired: DesiredPod) {
        for volume in desired.volumes where volume.isMadeOfObjects || self.tracks[volume.name]?.dueAt != nil {
            self.tracks[volume.name]?.isOutdated = true
        }
    }

    /// - Parameter result: the names of the volumes that an earlier kubelet has mounted.
    mutating func didPrepare(_ result: Result<[String], OperationError>, now: Instant, into actions: inout [PodAction])
    {
        self.directory.finish(with: result.map { _ in nil }, now: now)
        switch result {
        case .success(let names): for name in names { self.tracks[name] = Track(isMounted: true) }
        case .failure(let error): actions.append(.event(.warning("FailedMount", error.description)))
        }
    }

    /// Returns the pod's end if the mount keeps failing for the node's attachment limit, so that its controller can
    /// replace it on another node (KEP-4876).
    /// - Parameter isWanted: false if the pod is ending, which makes the mounts fail that wait for a server.
    mutating func didMount(
        _ name: String,
        with result: Result<Instant?, OperationError>,
        isWanted: Bool,
        now: Instant,
        into actions: inout [PodAction]
    ) -> PodEnd? {
        self.tracks[name]?.finish(with: result, now: now)
        guard case .failure(let error) = result, isWanted else { return nil }
        actions.append(.event(.warning(error.isMapping ? "FailedMapVolume" : "FailedMount", error.description)))
        guard let since = self.tracks[name]?.limitedSince, now - since >= Self.limitTimeout else { return nil }
        let message = "Node has reached its volume attachment limit, rejecting pod. \(error)"
        return .rejection("VolumeAttachmentLimitExceeded", message)
    }

    // MARK: Unmounting

    mutating func unmount(for desired: DesiredPod, now: Instant, into actions: inout [PodAction]) {
        // An earlier kubelet may have mounted the volumes, and ended before it could unmount them.
        guard self.directory.isMounted || !desired.volumes.isEmpty, self.teardown.begin(now: now) else { return }
        actions.append(.unmountVolumes)
    }

    mutating func didUnmount(_ result: Result<Void, OperationError>, now: Instant) {
        if self.teardown.isUnderWay { self.teardown.finish(with: result.map { nil }, now: now) }
    }
}
