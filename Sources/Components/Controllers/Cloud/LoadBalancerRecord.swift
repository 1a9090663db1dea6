internal import Core
internal import KubernetesAPI

/// The last call to the cloud provider about a Service's load balancer. Forgetting it costs one more call.
struct LoadBalancerRecord: Sendable {
    private static let backoff = Backoff(first: .seconds(5), max: .seconds(300))
    /// The time after which the call is repeated, for a provider that has lost the load balancer.
    private static let resyncPeriod = Duration.seconds(300)

    /// The load balancer's name.
    let name: String
    /// The request to ensure it, without the Service's status; nil for one to delete it.
    let request: CloudV1.EnsureLoadBalancerRequest?
    /// The provider's answer; nil after a failure.
    let ingress: [CoreV1.LoadBalancerIngress]?
    private let failures: Int
    private let calledAt: Instant

    init(
        name: String,
        request: CloudV1.EnsureLoadBalancerRequest?,
        ingress: [CoreV1.LoadBalancerIngress]?,
        after previous: LoadBalancerRecord?,
        now: Instant
    ) {
        self.name = name
        self.request = request
        self.ingress = ingress
        self.failures = ingress == nil ? (previous?.request == request ? previous?.failures ?? 0 : 0) + 1 : 0
        self.calledAt = now
    }

    /// The moment of the next call, unless the request changes before.
    var dueAt: Instant {
        guard self.failures > 0 else { return self.calledAt + Self.resyncPeriod }
        return self.calledAt + Self.backoff.delay(afterFailures: self.failures)
    }

    /// True if the provider need not be called with this request now; false also after the clock was set back.
    func covers(_ request: CloudV1.EnsureLoadBalancerRequest?, now: Instant) -> Bool {
        self.request == request && self.calledAt <= now && now < self.dueAt
    }
}
