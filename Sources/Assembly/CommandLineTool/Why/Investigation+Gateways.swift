internal import Documents

extension Investigation {
    static let gatewayGroup = "gateway.networking.k8s.io"

    /// Returns the cause if an object of the Gateway API lacks its class or a parent, or has a failed condition.
    func gatewayObject(_ object: Manifest) async -> Cause? {
        // No controller writes a status in the first two cases.
        if let name = object.json[at: "spec.gatewayClassName"]?.string,
            await self.evidence.lacks("gatewayclasses.\(Self.gatewayGroup)", name)
        {
            return Cause(object, "GatewayClassMissing", message: "there is no GatewayClass \(name)")
        }
        for parent in object.json.list("spec.parentRefs") where ["", "Gateway"].contains(parent.text("kind")) {
            let name = parent.text("name")
            let namespace = parent["namespace"]?.string ?? object.namespace
            guard await self.evidence.lacks("gateways.\(Self.gatewayGroup)", name, in: namespace) else { continue }
            let message = "there is no Gateway \(name) in the namespace \(namespace ?? "")"
            return Cause(object, "GatewayMissing", message: message, fix: ["edit", object.shortTitle])
        }
        let parts = ["listeners", "parents", "ancestors"].flatMap { object.json.list("status.\($0)") }
        let conditions = object.json.list("status.conditions") + parts.flatMap { $0.list("conditions") }
        let faults = conditions.filter {
            ["Accepted", "Programmed", "ResolvedRefs"].contains($0.text("type")) && $0.text("status") != "True"
        }
        return faults.first.map { first in
            Cause(
                object,
                "NotReady",
                message: "its condition \(first.text("type")) is \(first.text("status"))",
                details: faults.map { $0.text("message") }.distinct
            )
        }
    }
}
