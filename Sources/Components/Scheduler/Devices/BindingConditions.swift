internal import Core
internal import KubernetesAPI
internal import Wire

/// The state of the conditions that drivers must report for a claim's devices before a pod is bound (KEP-5007).
enum BindingConditions: Equatable {
    case met, pending
    case failed(reason: String)

    init(of claim: ResourceV1.ResourceClaim) {
        self = .met
        for result in claim.status.allocation?.devices.results ?? [] where !result.bindingConditions.isEmpty {
            let status = claim.status.devices.first {
                ($0.driver, $0.pool, $0.device) == (result.driver, result.pool, result.device)
                    && ($0.shareID == nil || $0.shareID == result.shareID)
            }
            let reported = status?.conditions.filter { $0.status == .true } ?? []
            if let failure = reported.first(where: { result.bindingFailureConditions.contains($0.type) }) {
                let details = "reason=\(failure.reason), message=\(GoSyntax.quoted(failure.message))"
                self = .failed(reason: "device binding failed: claim=\(claim.metadata.name), \(details)")
                return
            }
            if !Set(result.bindingConditions).isSubset(of: reported.map(\.type)) { self = .pending }
        }
    }
}
