internal import KubernetesAPI

/// The usage charged to one ResourceQuota for a write.
struct QuotaCharge: Sendable {
    var namespace: String
    var quota: String
    var amounts: [String: Quantity]
}
