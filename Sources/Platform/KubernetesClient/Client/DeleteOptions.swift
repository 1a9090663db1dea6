package import KubernetesAPI
internal import Wire

/// The options of a delete request.
package struct DeleteOptions: Hashable, Sendable {
    /// The propagation policy; nil for the kind's default.
    package var propagation: MetaV1.DeletionPropagation?
    /// The time that a pod may take to stop; nil for the pod's own grace period.
    package var gracePeriodSeconds: Int64?
    /// Only delete the object with this uid.
    package var uid: String?
    /// Only delete the object if it has this resource version.
    package var resourceVersion: String?
    /// True to validate the request without deleting anything.
    package var isDryRun = false

    /// The defaults of the kind.
    package init(propagation: MetaV1.DeletionPropagation? = nil, uid: String? = nil, gracePeriodSeconds: Int64? = nil) {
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
