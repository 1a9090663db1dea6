extension APIRegistrationV1.APIService {
    /// True if requests go to another server. The core group stays the API server's own, whatever is registered.
    package var isAggregated: Bool { self.spec.service != nil && !self.spec.group.isEmpty }

    /// The `Available` condition; nil before the first check.
    package var availability: APIRegistrationV1.APIServiceCondition? {
        self.status.conditions.first { $0.type == .available }
    }

    /// True if the `Available` condition holds: the server was reachable at the last check.
    package var isAvailable: Bool { self.availability?.status == .true }

    /// The groups whose objects are computed at each request, so that none is stored or can be deleted.
    package static let metricsGroups = ["metrics.k8s.io", "custom.metrics.k8s.io", "external.metrics.k8s.io"]
}
