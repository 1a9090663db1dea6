internal import KubernetesAPI
internal import Wire

/// Validation of a Service's ports.
enum ServicePortRules {
    static func errors(_ ports: [CoreV1.ServicePort], _ path: FieldPath) -> [FieldError] {
        var errors: [FieldError] = []
        var names: TextSet = []
        for (index, port) in ports.enumerated() {
            let place = path.index(index)
            if !port.name.isEmpty {
                errors += Check.name(port.name, at: place.child("name"), rule: NameRules.dnsLabel)
                if !names.insert(port.name).inserted {
                    errors.append(.duplicate(place.child("name"), .string(port.name)))
                }
            } else if ports.count > 1 {
                errors.append(.required(place.child("name")))
            }
            errors += Check.portNumber(port.port, place.child("port"))
            errors += Check.oneOf(port.protocol, supported: [.sctp, .tcp, .udp], at: place.child("protocol"))
            errors += Check.portNumberOrName(port.targetPort, place.child("targetPort"))
            if let name = port.appProtocol {
                errors += Check.name(name, at: place.child("appProtocol"), rule: NameRules.qualifiedName)
            }
        }
        return errors
    }

    /// The checks across all ports, such as those of node ports.
    static func nodePortErrors(_ spec: CoreV1.ServiceSpec, _ path: FieldPath) -> [FieldError] {
        var errors: [FieldError] = []
        let nodePorts = spec.ports.enumerated().filter { $1.nodePort != 0 }
        if spec.type == .clusterIP {
            errors += nodePorts.map { index, _ in
                .forbidden(path.index(index).child("nodePort"), "may not be used when `type` is 'ClusterIP'")
            }
        }
        var seen: TextSet = []
        for (index, port) in nodePorts where !seen.insert("\(port.protocol)/\(port.nodePort)").inserted {
            errors.append(.duplicate(path.index(index).child("nodePort"), .integer(port.nodePort)))
        }
        return errors + Self.duplicateErrors(spec.ports, path)
    }

    private static func duplicateErrors(_ ports: [CoreV1.ServicePort], _ path: FieldPath) -> [FieldError] {
        var seen: TextSet = []
        var errors: [FieldError] = []
        for (index, port) in ports.enumerated() where !seen.insert("\(port.protocol)/\(port.port)").inserted {
            let key = CoreV1.ServicePort {
                $0.protocol = port.protocol
                $0.port = port.port
            }
            errors.append(.duplicate(path.index(index), .structure(key)))
        }
        return errors
    }
}
