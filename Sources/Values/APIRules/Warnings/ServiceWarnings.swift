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
        warnings += AddressWarnings.texts(addresses: spec.clusterIPs, at: path.child("clusterIPs").index)
        let balancing = [
            ("loadBalancerIP", !spec.loadBalancerIP.isEmpty), ("externalIPs", !spec.externalIPs.isEmpty),
            ("SessionAffinity", spec.sessionAffinity == .clientIP),
        ]
        for (name, isSet) in balancing where isSet && spec.isHeadless {
            warnings.append("spec.\(name) is ignored for headless services")
        }
        warnings += AddressWarnings.texts(addresses: spec.externalIPs, at: path.child("externalIPs").index)
        if !spec.externalIPs.isEmpty, !spec.isHeadless, spec.type != .externalName {
            warnings.append("spec.externalIPs is deprecated and may no longer be implemented in some clusters")
        }
        warnings += AddressWarnings.texts(addresses: [spec.loadBalancerIP]) { _ in path.child("loadBalancerIP") }
        let sources = path.child("loadBalancerSourceRanges")
        warnings += AddressWarnings.texts(ranges: spec.loadBalancerSourceRanges, at: sources.index)
        if spec.type == .externalName, !spec.externalIPs.isEmpty {
            warnings.append(#"spec.externalIPs is ignored when spec.type is "ExternalName""#)
        }
        if spec.type != .externalName, !spec.externalName.isEmpty {
            warnings.append(#"spec.externalName is ignored when spec.type is not "ExternalName""#)
        }
        if spec.trafficDistribution == "PreferClose" {
            warnings.append(#"spec.trafficDistribution: "PreferClose" is deprecated; use "PreferSameZone""#)
        }
        return warnings
    }
}
