package import ControllerRuntime
package import Core
internal import KubernetesAPI
package import KubernetesClient

/// Deletes PodCertificateRequests a quarter of an hour after their creation. A kubelet that still waits asks anew.
package struct PodCertificateCleaner: Controller {
    package static let name = "podcertificaterequest-cleaner-controller"
    private static let ageMax = Duration.seconds(900)

    /// Makes the controller.
    package init() {}

    package var watches: [Watch<ObjectKey>] { [.objects(CertificatesV1.PodCertificateRequest.self)] }

    package func reconcile(_ key: ObjectKey, _ world: borrowing World, now: Instant) -> Reconciliation {
        guard let request = world.get(CertificatesV1.PodCertificateRequest.self, key), !request.metadata.isDeleting
        else { return Reconciliation() }
        let end = request.metadata.creationTimestamp.instant + Self.ageMax
        guard now >= end else {
            var later = Reconciliation()
            later.requeue(at: end)
            return later
        }
        return Reconciliation([.delete(request).tolerating(.notFound)])
    }
}
