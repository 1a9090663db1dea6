internal import ArgumentParser
internal import ClientSession
internal import KubernetesAPI

extension CreateCommand {
    struct Service: GeneratorCommand {
        static let configuration = CommandConfiguration(
            abstract: "Create a Service for the pods with the label app=NAME.",
            aliases: ["svc"]
        )
        private static let types = ["ClusterIP", "NodePort", "LoadBalancer", "ExternalName"]

        @Argument(help: "clusterip, nodeport, loadbalancer or externalname.") var type: String
        @OptionGroup(title: "Connection") var global: GlobalOptions
        @OptionGroup var changes: ChangeOptions
        @OptionGroup var printing: PrintOptions
        @OptionGroup var new: NewObjectOptions
        @Option(help: "PORT[:TARGET_PORT]; may be repeated.") var tcp: [String] = []
        @Option(help: "The cluster IP, or None for a headless Service.") var clusterip = ""
        @Option(help: "The port on the nodes.") var nodePort: Int32?
        @Option(help: "The DNS name for which the Service is an alias.") var externalName = ""

        func generate(_ session: Session) throws -> CoreV1.Service {
            guard let type = Self.types.first(where: { $0.lowercased() == self.type }) else {
                throw CommandError.usage("unknown type of Service: \(self.type)", of: "create service")
            }
            guard !self.tcp.isEmpty || self.clusterip == "None" || type == "ExternalName" else {
                throw CommandError("at least one tcp port specifier must be provided")
            }
            let ports = try self.tcp.splitAtCommas.map { pair -> CoreV1.ServicePort in
                let (port, target) = pair.cut(at: ":")
                guard let number = Int32(port) else {
                    throw CommandError("--tcp \(pair) does not begin with a port number")
                }
                return CoreV1.ServicePort(
                    name: pair.replacing(":", with: "-"),
                    protocol: .tcp,
                    port: number,
                    targetPort: .init(numberOrName: target ?? port),
                    nodePort: self.nodePort ?? 0
                )
            }
            return CoreV1.Service {
                $0.metadata.labels = ["app": self.new.name]
                $0.spec.selector = $0.metadata.labels
                $0.spec.type = CoreV1.ServiceType(rawValue: type)
                $0.spec.ports = ports
                $0.spec.clusterIP = self.clusterip
                $0.spec.externalName = self.externalName
            }
        }
    }

    struct Ingress: GeneratorCommand {
        static let configuration = CommandConfiguration(abstract: "Create an Ingress.", aliases: ["ing"])

        @OptionGroup(title: "Connection") var global: GlobalOptions
        @OptionGroup var changes: ChangeOptions
        @OptionGroup var printing: PrintOptions
        @OptionGroup var new: NewObjectOptions
        @Option(help: "HOST/PATH=SERVICE:PORT, with * for a prefix; add ,tls or ,tls=SECRET for HTTPS.") var rule:
            [String] = []
        @Option(name: .customLong("class"), help: "The IngressClass.") var ingressClass: String?
        @Option(help: "SERVICE:PORT for the requests that no rule matches.") var defaultBackend: String?
        @Option(help: "An annotation as KEY=VALUE; may be repeated.") var annotation: [String] = []

        func generate(_ session: Session) throws -> NetworkingV1.Ingress {
            guard !self.rule.isEmpty || self.defaultBackend != nil else {
                throw CommandError("give at least one --rule, or a --default-backend")
            }
            var paths = [(host: String, path: NetworkingV1.HTTPIngressPath)]()
            var secured = [(secret: String, host: String)]()
            for rule in self.rule {
                let (route, tls) = rule.cut(at: ",")
                guard case (let address, let backend?) = route.cut(at: "="),
                    case (let host, let path?) = address.cut(at: "/"), tls?.cut(at: "=").head ?? "tls" == "tls"
                else {
                    throw CommandError(
                        "rule \(rule) is invalid and should be in format host/path=svcname:svcport[,tls[=secret]]"
                    )
                }
                let isPrefix = path.hasSuffix("*")
                let entry = try NetworkingV1.HTTPIngressPath {
                    $0.path = "/" + path.dropLast(isPrefix ? 1 : 0)
                    $0.pathType = isPrefix ? .prefix : .exact
                    $0.backend = try Self.backend(backend)
                }
                paths.append((host, entry))
                if let tls { secured.append((tls.cut(at: "=").tail ?? "", host)) }
            }
            var ingress = NetworkingV1.Ingress()
            for host in paths.map(\.host).distinct {
                var rule = NetworkingV1.IngressRule(host: host)
                rule.http = .init(paths: paths.filter { $0.host == host }.map(\.path))
                ingress.spec.rules.append(rule)
            }
            for secret in secured.map(\.secret).distinct {
                let hosts = secured.filter { $0.secret == secret && !$0.host.isEmpty }.map(\.host).distinct
                ingress.spec.tls.append(.init(hosts: hosts, secretName: secret))
            }
            ingress.spec.ingressClassName = self.ingressClass
            ingress.spec.defaultBackend = try self.defaultBackend.map(Self.backend)
            ingress.metadata.annotations = try self.annotation.pairs(of: "--annotation")
            return ingress
        }

        private static func backend(_ text: String) throws -> NetworkingV1.IngressBackend {
            guard case (let name, let port?) = text.cut(at: ":") else {
                throw CommandError("the backend \(text) is not SERVICE:PORT")
            }
            let number = Int32(port).map { NetworkingV1.ServiceBackendPort(number: $0) }
            return .init(service: .init(name: name, port: number ?? .init(name: port)))
        }
    }
}
