internal import ClientSession
internal import Documents
internal import KubernetesAPI
internal import KubernetesClient

extension Investigation {
    static let gatewayGroup = "gateway.networking.k8s.io"

    /// Returns the cause if an object of the Gateway API lacks its class or a parent, or has a failed condition.
    func gatewayObject(_ object: Manifest) async -> Cause? {
        // No controller writes a status in the first two cases.
        if let name = object.json[at: "spec.gatewayClassName"]?.string,
            await self.evidence.lacks("gatewayclasses.\(Self.gatewayGroup)", name)
        {
            return Cause(object, .gatewayClassMissing, message: "there is no GatewayClass \(name)")
        }
        let parents = object.json.list("spec.parentRefs").map(CoreV1.ObjectReference.init(viewing:))
        for parent in parents where ["", "Gateway"].contains(parent.kind) {
            let name = parent.name
            let namespace = parent.namespace.nonEmpty ?? object.namespace
            guard await self.evidence.lacks("gateways.\(Self.gatewayGroup)", name, in: namespace) else { continue }
            let message = "there is no Gateway \(name) in the namespace \(namespace ?? "")"
            return Cause(object, .gatewayMissing, message: message, fix: ["edit", object.shortTitle])
        }
        let parts = ["listeners", "parents", "ancestors"].flatMap { object.json.list("status.\($0)") }
        let conditions =
            object.conditions + parts.flatMap { $0.list("conditions") }.map(MetaV1.Condition.init(viewing:))
        let failures = conditions.filter {
            ["Accepted", "Programmed", "ResolvedRefs"].contains($0.type) && $0.status != .true
        }
        return failures.first.map { first in
            Cause(
                object,
                .notReady,
                message: "its condition \(first.type) is \(first.status)",
                details: failures.map(\.message).distinct
            )
        }
    }
}
