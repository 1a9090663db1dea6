internal import ArgumentParser

/// The flags of the ingress controller, which all nodes of a cluster have in common.
struct IngressFlags: ParsableArguments {
    @Option(help: "Serve Ingresses and Gateways by HAProxy on every node, once there are any: true or false.")
    var ingress = true

    @Option(name: .customLong("ingress-http-port"), help: "The nodes' port for Ingresses without TLS.")
    var httpPort = 80

    @Option(name: .customLong("ingress-https-port"), help: "The nodes' port for Ingresses with TLS.")
    var httpsPort = 443

    func apply(to options: inout ClusterOptions) throws {
        guard [self.httpPort, self.httpsPort].allSatisfy((1...65_535).contains), self.httpPort != self.httpsPort else {
            throw BootstrapError(.badOption, "--ingress-http-port and --ingress-https-port must be two valid ports")
        }
        options.hasIngress = self.ingress
        (options.ingressHTTPPort, options.ingressHTTPSPort) = (self.httpPort, self.httpsPort)
    }
}
