/// The options of a delete request.
public struct DeleteOptions: Hashable, Sendable {
    /// The propagation policy; nil for the kind's default.
    public var propagation: MetaV1.DeletionPropagation?
    /// The time that a pod may take to stop; nil for the pod's own grace period.
    public var gracePeriodSeconds: Int64?
    /// Only delete the object with this uid.
    public var uid: String?
    /// Only delete the object if it has this resource version.
    public var resourceVersion: String?
    /// True to validate the request without deleting anything.
    public var isDryRun = false

    /// Creates options, by default those of the kind.
    public init(propagation: MetaV1.DeletionPropagation? = nil, uid: String? = nil, gracePeriodSeconds: Int64? = nil) {
        self.propagation = propagation
        self.uid = uid
        self.gracePeriodSeconds = gracePeriodSeconds
    }

    /// The options as the request's body.
    var message: MetaV1.DeleteOptions {
        MetaV1.DeleteOptions {
            $0.propagationPolicy = self.propagation
            $0.gracePeriodSeconds = self.gracePeriodSeconds
            if self.isDryRun { $0.dryRun = ["All"] }
            if self.uid != nil || self.resourceVersion != nil {
                $0.preconditions = MetaV1.Preconditions {
                    $0.uid = self.uid
                    $0.resourceVersion = self.resourceVersion
                }
            }
        }
    }
}
