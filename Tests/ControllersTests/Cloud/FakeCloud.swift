import ControllerRuntime
import Controllers
import KubernetesAPI
import KubernetesClient
import RPCMessages
import Wire

/// A cloud provider in memory, for a `Simulation`.
final class FakeCloud {
    var instances: [String: CloudV1.GetInstanceResponse] = [:]
    var routes: [CloudV1.Route] = []
    private(set) var balancers: [String: CloudV1.EnsureLoadBalancerRequest] = [:]
    var ingress = [CloudV1.Ingress { $0.ip = "203.0.113.1" }]
    /// The methods that fail.
    var failing: Set<String> = []
    /// The methods called since the last look.
    private var calls: [String] = []

    func takeCalls() -> [String] {
        defer { self.calls = [] }
        return self.calls
    }

    func simulation(_ controller: some Controller) -> Simulation {
        var simulation = Simulation([controller])
        simulation.provider = self.answer
        return simulation
    }

    private func answer(_ request: Message) -> ProviderCall.Answer {
        let method = String(request.schema.shortName.dropLast("Request".count))
        self.calls.append(method)
        guard !self.failing.contains(method), let answer = self.serve(request) else { return .failure(.init("down")) }
        return .success(answer.underlying)
    }

    private func serve(_ message: Message) -> (any TypedMessage)? {
        if let request = message.as(CloudV1.GetInstanceRequest.self) { return self.instances[request.node.name] }
        if let request = message.as(CloudV1.CreateRouteRequest.self) {
            guard !self.routes.contains(where: { $0.destinationCidr == request.route.destinationCidr }) else {
                return nil
            }
            self.routes.append(request.route)
            return CloudV1.CreateRouteResponse()
        }
        if let request = message.as(CloudV1.DeleteRouteRequest.self) {
            self.routes.removeAll { $0 == request.route }
            return CloudV1.DeleteRouteResponse()
        }
        if let request = message.as(CloudV1.EnsureLoadBalancerRequest.self) {
            self.balancers[request.loadBalancer.name] = request
            return CloudV1.EnsureLoadBalancerResponse { $0.ingress = self.ingress }
        }
        if let request = message.as(CloudV1.DeleteLoadBalancerRequest.self) {
            self.balancers[request.name] = nil
            return CloudV1.DeleteLoadBalancerResponse()
        }
        return CloudV1.ListRoutesResponse { $0.routes = self.routes }
    }

    static func addresses(_ texts: String...) -> [CloudV1.NodeAddress] {
        texts.map { text in
            let parts = text.split(separator: " ").map(String.init)
            return CloudV1.NodeAddress {
                $0.type = parts[0]
                $0.address = parts[1]
            }
        }
    }
}
