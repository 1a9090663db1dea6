internal import Core
internal import KubernetesAPI

/// Warnings for Services.
enum ServiceWarnings {
    static func texts(_ service: CoreV1.Service) -> [String] {
        let spec = service.spec
        let path: FieldPath = "spec"
        var warnings: [String] = []
        let hints = "service.kubernetes.io/topology-aware-hints"
        if service.metadata.annotations[hints] != nil {
            warnings.append("annotation \(hints) is deprecated, please use service.kubernetes.io/topology-mode instead")
        }
        let clusterIPs = spec.isHeadless ? [] : spec.clusterIPs
        for (name, addresses) in [("clusterIPs", clusterIPs), ("externalIPs", spec.externalIPs)] {
            for (index, address) in addresses.enumerated() {
                warnings += Self.form(of: address, "address", path.child(name).index(index))
            }
        }
        warnings += Self.form(of: spec.loadBalancerIP, "address", path.child("loadBalancerIP"))
        for (index, range) in spec.loadBalancerSourceRanges.enumerated() {
            warnings += Self.form(of: range, "prefix", path.child("loadBalancerSourceRanges").index(index))
        }
        if spec.type == .externalName, !spec.externalIPs.isEmpty {
            warnings.append(#"spec.externalIPs is ignored when spec.type is "ExternalName""#)
        }
        if spec.type != .externalName, !spec.externalName.isEmpty {
            warnings.append(#"spec.externalName is ignored when spec.type is not "ExternalName""#)
        }
        return warnings
    }

    /// Warns about a non-canonical IPv6 address, which clients that compare strings would treat as a different one.
    private static func form(of text: String, _ noun: String, _ path: FieldPath) -> [String] {
        let parts = text.split(separator: "/", maxSplits: 1)
        guard text.contains(":"), let first = parts.first, let address = IPAddress(String(first)) else { return [] }
        let canonical = ([address.isIPv4 ? "::ffff:\(address)" : "\(address)"] + parts.dropFirst().map(String.init))
            .joined(separator: "/")
        guard canonical != text else { return [] }
        return [
            "\(path): IPv6 \(noun) \(GoSyntax.quoted(text)) is not in RFC 5952 canonical format "
                + "(\(GoSyntax.quoted(canonical))), which may cause controller apply-loops"
        ]
    }
}
