extension APIRegistrationV1.APIService {
    /// True if requests go to another server. The core group stays the API server's own, whatever is registered.
    package var isAggregated: Bool { self.spec.service != nil && !self.spec.group.isEmpty }

    /// True if the `Available` condition holds: the server was reachable at the last check.
    package var isAvailable: Bool {
        self.status.conditions.contains { $0.type == .available && $0.status == .true }
    }
}
