internal import Proxy
package import Settings

/// The flags of kube-apiserver, kube-controller-manager and the kubelet that are not settings of their sections.
extension NodeSettings {
    /// A component whose own flags can be set. The raw value is the flag that passes them on, as in k3s.
    package enum Component: String, CaseIterable, Sendable {
        case apiServer = "--kube-apiserver-arg"
        case controllerManager = "--kube-controller-manager-arg"
        case kubelet = "--kubelet-arg"

        /// Returns the spelling with which one of its flags is passed on, such as `--kubelet-arg=max-pods`.
        package func flag(_ name: String) -> String { "\(self.rawValue)=\(name)" }
    }

    /// The flags that stand for a setting of another section, with that setting's own flag.
    private static let equivalents: [Component: [String: String]] = [
        .apiServer: [
            "advertise-address": "node-ip", "service-cluster-ip-range": "service-cidr",
        ],
        .controllerManager: ["service-cluster-ip-range": "service-cidr", "cluster-cidr": "pod-cidr"],
        .kubelet: ["hostname-override": "node-name", "register-with-taints": "node-taints"],
    ]

    /// The flags that are the same as a flag of `martlet up`.
    private static let shared: [Component: Set<String>] = [
        .apiServer: ["etcd-servers", "etcd-cafile", "etcd-certfile", "etcd-keyfile", "quota-backend-bytes"],
        .controllerManager: ["cloud-provider"],
        .kubelet: ["cluster-domain", "node-ip", "node-labels", "cloud-provider", "container-runtime-endpoint"],
    ]

    /// The flags that have one value in every cluster.
    private static let constants: [Component: [String: Bool]] = [
        .apiServer: [
            "enable-bootstrap-token-auth": true, "allow-privileged": true, "profiling": false,
            "encryption-provider-config-automatic-reload": true,
        ],
        .controllerManager: ["profiling": false, "allocate-node-cidrs": true, "use-service-account-credentials": true],
        .kubelet: ["register-node": true, "rotate-certificates": true, "rotate-server-certificates": true],
    ]

    /// The flags for keys and directories that the cluster makes, renews and removes itself.
    private static let managed: [Component: Set<String>] = [
        .apiServer: [
            "tls-cert-file", "tls-private-key-file", "client-ca-file", "bind-address", "kubelet-client-certificate",
            "kubelet-client-key", "kubelet-certificate-authority", "proxy-client-cert-file", "proxy-client-key-file",
            "requestheader-client-ca-file", "service-account-key-file", "service-account-signing-key-file",
            "cert-dir",
        ],
        .controllerManager: [
            "root-ca-file", "cluster-signing-cert-file", "cluster-signing-key-file", "kubeconfig", "tls-cert-file",
            "tls-private-key-file", "client-ca-file", "bind-address", "secure-port",
        ],
        .kubelet: [
            "tls-cert-file", "tls-private-key-file", "client-ca-file", "cert-dir", "kubeconfig",
            "bootstrap-kubeconfig", "root-dir", "cgroup-root",
        ],
    ]

    package static func substitute(for flag: String, text: String) throws(InvalidSetting) -> SettingDescriptor? {
        let (passing, name) = flag.cut(at: "=")
        guard let component = Component(rawValue: passing), let name else {
            throw InvalidSetting("is not a flag that Martlet supports")
        }
        let isShared =
            ["feature-gates", "logging-format"].contains(name) || Self.shared[component]?.contains(name) == true
        if let own = isShared ? name : Self.equivalents[component]?[name] {
            return Self.schema.setting(flag: "--\(own)")
        }
        if let fixed = Self.constants[component]?[name] {
            guard GoSyntax.bool(text) != fixed else { return nil }
            throw InvalidSetting("cannot be set, because it is always \(fixed) in a cluster of Martlet's")
        }
        guard Self.managed[component]?.contains(name) != true else {
            throw InvalidSetting("cannot be set, because Martlet manages it for the cluster")
        }
        let known = Self.schema.settings.filter { $0.passedBy == component.rawValue }.map {
            String($0.shortFlag.dropFirst(2))
        }
        throw InvalidSetting("is not a flag that Martlet supports\(SettingsSchema<Self>.hint(name, among: known))")
    }
}

extension NodeDocument {
    /// Chooses the encrypted pod network, as `--network-encryption` does.
    package mutating func encryptNetwork() {
        if let backend = self[\.networking.$backend], backend != .auto, backend != .wireguard {
            self.otherProblems.add(self.setting(NodeSettings.descriptor(\.networking.$backend)), "cannot be encrypted")
        }
        self[\.networking.$backend] = .wireguard
    }

    /// Adds the argument of a flag such as `--kubelet-arg`, which is `NAME=VALUE`. A name alone means true, as it does
    /// to Kubernetes' programs.
    /// - Parameter directory: the base of relative paths.
    package mutating func add(_ argument: String, of component: NodeSettings.Component, directory: String) {
        let (name, value) = String(argument.drop { $0 == "-" }).cut(at: "=")
        let flag = component.flag(name)
        do throws(InvalidSetting) {
            if value == nil, let form = NodeSettings.schema.setting(flag: flag)?.form, !form.isBoolean {
                throw InvalidSetting("needs a value, as in \(name)=VALUE")
            }
            try self.add(flag: flag, text: value ?? "true", directory: directory)
        } catch {
            self.otherProblems.add("\(component.rawValue): \(name.prefix(200)) \(error.reason)", at: .flag)
        }
    }
}
