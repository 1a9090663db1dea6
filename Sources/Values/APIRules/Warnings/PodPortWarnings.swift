internal import KubernetesAPI

/// Warnings about duplicate container ports in a pod, across containers or within one.
enum PodPortWarnings {
    private struct Port: Hashable {
        var number: Int32
        var transport: CoreV1.PortProtocol
    }

    /// - Parameter lists: the ports of each container, with the place of the list.
    static func texts(_ lists: [(ports: [CoreV1.ContainerPort], path: FieldPath)]) -> [String] {
        var warnings = PairwiseWarnings()
        var seen: [Port: [(port: CoreV1.ContainerPort, path: FieldPath)]] = [:]
        var named: TextMap<FieldPath> = [:]
        var hidden: [String] = []
        for (ports, path) in lists {
            for (index, port) in ports.enumerated() {
                let place = path.index(index)
                if !port.hostIP.isEmpty, port.hostPort == 0 {
                    warnings.texts.append("\(place): hostIP set without hostPort: \(Self.goText(port))")
                }
                let key = Port(number: port.containerPort, transport: port.protocol)
                warnings.compare(with: seen[key] ?? []) { other in
                    Self.relation(port, other.port).map { "\(place): \($0) port definition with \(other.path)" }
                }
                seen[key, default: []].append((port, place))
                if let first = named[port.name] {
                    hidden.append(
                        "\(place): duplicate port name \(GoSyntax.quoted(port.name)) with \(first), services and "
                            + "probes that select ports by name will use \(first)"
                    )
                } else if !port.name.isEmpty {
                    named[port.name] = place
                }
            }
        }
        return warnings.texts + hidden
    }

    /// The conflict between two definitions of a port; nil if there is none.
    private static func relation(_ port: CoreV1.ContainerPort, _ other: CoreV1.ContainerPort) -> String? {
        if port.hostIP == other.hostIP, port.hostPort == other.hostPort { return "duplicate" }
        if port.hostPort == 0 || other.hostPort == 0 { return "overlapping" }
        // An empty `hostIP` means all addresses of the host.
        let isAmbiguous = port.hostPort == other.hostPort && port.hostIP.isEmpty != other.hostIP.isEmpty
        return isAmbiguous ? "dangerously ambiguous" : nil
    }

    private static func goText(_ port: CoreV1.ContainerPort) -> String {
        "{Name:\(port.name) HostPort:\(port.hostPort) ContainerPort:\(port.containerPort) Protocol:\(port.protocol) "
            + "HostIP:\(port.hostIP)}"
    }
}
