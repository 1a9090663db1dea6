internal import Settings

/// A phase of `kubeadm init` that `--skip-phases` can leave out.
package enum InitPhase: String, CaseIterable, SettingValue {
    case preflight
    case uploadCertificates = "upload-certs"
    case markControlPlane = "mark-control-plane"
    case bootstrapToken = "bootstrap-token"
    case addOns = "addon"
    case dns = "addon/coredns"
    case proxy = "addon/kube-proxy"
    case showJoinCommand = "show-join-command"

    /// Returns the phases with `addon` replaced by the phases that it consists of.
    static func expanded(_ phases: Set<InitPhase>) -> Set<InitPhase> {
        phases.contains(.addOns) ? phases.subtracting([.addOns]).union([.dns, .proxy]) : phases
    }
}
