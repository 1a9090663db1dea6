internal import Core
internal import KubernetesAPI
internal import RPC

/// The node's step of a claim's expansion, as the claim's status shows it (KEP-1790). Pure.
///
/// The driver's resizer sets `NodeResizePending`. From there: `NodeResizeInProgress` → done, or `NodeResizeInfeasible`,
/// after which it is the resizer's turn again. An older resizer sets no state, and gets none.
struct NodeExpansion {
    /// A failure of `NodeExpandVolume`.
    struct Failure {
        /// The message, in Kubernetes' words.
        let message: String
        /// True if another attempt with the same size is futile.
        let isInfeasible: Bool
        /// True if the driver cannot expand a volume that is in use.
        let needsUnusedVolume: Bool

        init(_ error: any Error) {
            let code = (error as? CRIError)?.code
            self.isInfeasible = [.invalidArgument, .outOfRange, .notFound].contains(code)
            self.needsUnusedVolume = code == .failedPrecondition
            self.message = "Expander.NodeExpand failed to expand the volume \(self.isInfeasible ? "" : ": ")\(error)"
        }
    }

    private enum State: String {
        case pending = "NodeResizePending"
        case inProgress = "NodeResizeInProgress"
        case infeasible = "NodeResizeInfeasible"
    }

    private static let conditions: [CoreV1.PersistentVolumeClaimConditionType] = [
        .controllerResizeError, .fileSystemResizePending, .nodeResizeError, .resizing,
    ]

    var claim: CoreV1.PersistentVolumeClaim

    /// Returns nil unless the claim asks for more than it has, and it may be the node's turn.
    init?(_ claim: CoreV1.PersistentVolumeClaim) {
        self.claim = claim
        guard self.capacity < self.requested else { return nil }
        guard self.allocated == nil || self.state == .pending || self.state == .inProgress else { return nil }
    }

    private var requested: Quantity { self.claim.spec.resources.requests["storage"]?.amount ?? .zero }
    private var capacity: Quantity { self.claim.status.capacity["storage"]?.amount ?? self.requested }
    private var allocated: Resource.Quantity? { self.claim.status.allocatedResources["storage"] }

    private var state: State? {
        get { self.claim.status.allocatedResourceStatuses["storage"].flatMap(State.init(rawValue:)) }
        set { self.claim.status.allocatedResourceStatuses["storage"] = newValue?.rawValue }
    }

    private var errorMessage: String? { self.claim.status.conditions.first { $0.type == .nodeResizeError }?.message }

    /// True if the driver has said that it cannot expand the volume while that is in use.
    var needsUnusedVolume: Bool { self.errorMessage?.contains("code = \(GRPCCode.failedPrecondition.name) ") ?? false }

    /// Returns the size to expand to; nil if the claim's volume has not grown yet.
    func size(given volume: CoreV1.PersistentVolume) -> Resource.Quantity? {
        guard let size = volume.spec.capacity["storage"], self.capacity < size.amount else { return nil }
        return self.allocated ?? size
    }

    /// Returns true if the status has changed.
    mutating func begin() -> Bool {
        guard self.state == .pending else { return false }
        self.state = .inProgress
        return true
    }

    /// Returns true if the status has changed.
    mutating func fail(toReach size: Resource.Quantity, with failure: Failure, now: Instant) -> Bool {
        guard self.state == .inProgress else { return false }
        let before = self.claim
        // A size that keeps failing is given up once the user has asked for another one.
        if failure.isInfeasible || self.errorMessage != nil && size.amount != self.requested {
            self.state = .infeasible
        }
        if self.errorMessage == nil {
            let condition = CoreV1.PersistentVolumeClaimCondition {
                $0.type = .nodeResizeError
                $0.status = .true
                $0.message = "failed to expand pvc with \(failure.message)"
                $0.lastTransitionTime = MetaV1.Time(now)
            }
            self.claim.status.conditions.append(condition)
        }
        return self.claim != before
    }

    mutating func finish(at size: Resource.Quantity) {
        self.state = nil
        self.claim.status.capacity["storage"] = size
        self.claim.status.conditions.removeAll { Self.conditions.contains($0.type) }
    }
}
