internal import ArgumentParser
internal import Documents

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

        func generate(_ session: Session) throws -> JSONValue {
            guard let type = Self.types.first(where: { $0.lowercased() == self.type }) else {
                throw CommandError.usage("unknown type of Service: \(self.type)", of: "create service")
            }
            guard !self.tcp.isEmpty || self.clusterip == "None" || type == "ExternalName" else {
                throw CommandError("at least one tcp port specifier must be provided")
            }
            let ports = try self.tcp.splitAtCommas.map { pair -> JSONValue in
                let (port, target) = pair.cut(at: ":")
                guard let number = Int32(port) else {
                    throw CommandError("--tcp \(pair) does not begin with a port number")
                }
                return [
                    "name": .string(pair.replacing(":", with: "-")), "protocol": "TCP",
                    "port": JSONValue(number: number),
                    "targetPort": JSONValue(numberOrText: target ?? port), "nodePort": JSONValue(number: self.nodePort),
                ]
            }
            let labels: JSONValue = ["app": .string(self.new.name)]
            return [
                "metadata": ["labels": labels],
                "spec": [
                    "type": .string(type), "selector": labels, "ports": .array(ports),
                    "clusterIP": .string(self.clusterip), "externalName": .string(self.externalName),
                ],
            ]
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

        func generate(_ session: Session) throws -> JSONValue {
            guard !self.rule.isEmpty || self.defaultBackend != nil else {
                throw CommandError("give at least one --rule, or a --default-backend")
            }
            var paths = [(host: String, path: JSONValue)]()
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
                paths.append(
                    (
                        host,
                        [
                            "path": .string("/" + path.dropLast(isPrefix ? 1 : 0)),
                            "pathType": isPrefix ? "Prefix" : "Exact", "backend": try Self.backend(backend),
                        ]
                    )
                )
                if let tls { secured.append((tls.cut(at: "=").tail ?? "", host)) }
            }
            let rules = paths.map(\.host).distinct.map { host -> JSONValue in
                ["host": .string(host), "http": ["paths": .array(paths.filter { $0.host == host }.map(\.path))]]
            }
            let tls = secured.map(\.secret).distinct.map { secret -> JSONValue in
                [
                    "secretName": .string(secret),
                    "hosts": JSONValue(
                        strings: secured.filter { $0.secret == secret && !$0.host.isEmpty }.map(\.host).distinct
                    ),
                ]
            }
            let fallback = try self.defaultBackend.map(Self.backend) ?? .null
            return [
                "metadata": ["annotations": try self.annotation.pairs(of: "--annotation")],
                "spec": [
                    "ingressClassName": JSONValue(text: self.ingressClass), "defaultBackend": fallback,
                    "rules": .array(rules), "tls": .array(tls),
                ],
            ]
        }

        private static func backend(_ text: String) throws -> JSONValue {
            guard case (let name, let port?) = text.cut(at: ":") else {
                throw CommandError("the backend \(text) is not SERVICE:PORT")
            }
            return [
                "service": [
                    "name": .string(name),
                    "port": [Int64(port) == nil ? "name" : "number": JSONValue(numberOrText: port)],
                ]
            ]
        }
    }
}
