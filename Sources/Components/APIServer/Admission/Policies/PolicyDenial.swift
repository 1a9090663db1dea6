internal import KubernetesAPI

/// A policy's denial of a write, with the reason.
struct PolicyDenial: Sendable {
    /// The status reason; nil means `Invalid`.
    var reason: MetaV1.StatusReason?
    var message: String
    /// The index of the validation in its policy.
    var index = 0

    /// Returns the error that the client gets.
    func error(
        _ policy: String,
        binding: String?,
        _ attributes: AdmissionAttributes
    ) -> StatusError {
        let with = binding.map { " with binding '\($0)'" } ?? ""
        let message = "ValidatingAdmissionPolicy '\(policy)'\(with) denied request: \(self.message)"
        var error = attributes.forbidden(message)
        let reason = self.reason ?? .invalid
        error.status.reason = reason
        switch reason {
        case .forbidden: error.status.code = 403
        case .unauthorized: error.status.code = 401
        case .requestEntityTooLarge: error.status.code = 413
        default: error.status.code = 422
        }
        var details = error.status.details ?? MetaV1.StatusDetails()
        details.causes.append(MetaV1.StatusCause { $0.message = message })
        error.status.details = details
        return error
    }
}
