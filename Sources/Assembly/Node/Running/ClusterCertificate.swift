internal import Core
package import Identity
internal import KubernetesClient
package import NodeConfiguration
internal import NodeState
internal import Settings
internal import Supervision
package import Transport

/// A certificate that one of the cluster's CAs issues, with its subject. A component can declare its own.
package struct ClusterCertificate: Hashable, Sendable {
    private static let node = "$NODE"

    /// The path of the certificate's files relative to `pki/`, without `.crt` or `.key`.
    package let path: String
    /// The common name, which the API server takes for the user's. `$NODE` in it stands for the node's name.
    package let user: String
    private let groups: [String]
    private let usages: [CertificateProfile.Usage]
    /// The processes to which that of the API server hands it.
    fileprivate let holders: [ProcessRole]

    init(
        _ path: String,
        user: String,
        groups: [String] = [],
        usages: [CertificateProfile.Usage] = [.client],
        holders: [ProcessRole] = []
    ) {
        self.path = path
        self.user = user
        self.groups = groups
        self.usages = usages
        self.holders = holders
    }

    /// Returns what the certificate says on a node.
    package func profile(_ options: ClusterOptions) -> CertificateProfile {
        let name = self.user.replacing(Self.node, with: options.nodeName)
        var profile = CertificateProfile(commonName: name, organizations: self.groups, usages: .init(self.usages))
        guard profile.usages.contains(.server) else { return profile }
        profile.dnsNames = [options.nodeName, "localhost"]
        profile.ipAddresses = ["127.0.0.1"] + (options.nodeAddresses + options.node.externalIPs).map(\.description)
        if self == .apiServer {
            let hosts = options.sharedServerNames + (NodePlacement(options).publishedNames?.readOrEmpty() ?? [])
            for host in hosts where !(profile.dnsNames + profile.ipAddresses).contains(host) {
                if IPAddress(host) == nil { profile.dnsNames.append(host) } else { profile.ipAddresses.append(host) }
            }
        }
        return profile
    }
}

extension ClusterCertificate {
    /// The API server's serving certificate.
    package static let apiServer = Self("apiserver", user: "kube-apiserver", usages: [.server])
    /// The API server's client certificate for kubelets. It has no group, because a node reports its own address and
    /// could direct the API server to any server, even to the API server itself.
    package static let kubeletClient = Self("apiserver-kubelet-client", user: "kube-apiserver-kubelet-client")
    /// The API server's client certificate for aggregated API servers, to which it proxies users' requests.
    package static let frontProxyClient = Self("front-proxy-client", user: "front-proxy-client")
    /// The store's serving certificate.
    package static let store = Self("etcd/server", user: Self.node, usages: [.server, .client])
    /// The client certificate for the store.
    package static let storeClient = Self("etcd/client", user: "store-client")
    /// The kubelet's serving certificate.
    package static let kubeletServer = Self(
        "kubelet-server",
        user: Self.kubelet.user,
        groups: Self.kubelet.groups,
        usages: [.server],
        holders: [.controllers, .node]
    )
    package static let administrator = Self("admin", user: "kubernetes-admin", groups: ["system:masters"])
    package static let scheduler = Self("scheduler", user: "system:kube-scheduler", holders: [.controllers])
    package static let controllerManager =
        Self("controller-manager", user: "system:kube-controller-manager", holders: [.controllers])
    package static let kubelet =
        Self("kubelet", user: "system:node:" + Self.node, groups: ["system:nodes"], holders: [.node])
    package static let proxy = Self("proxy", user: "system:kube-proxy", holders: [.node])
    /// The client certificate with which `martlet up` maintains the default objects. It lets the audit log distinguish
    /// those requests from the administrator's.
    package static let reconciler =
        Self("upkeep", user: "system:martlet", groups: ["system:masters"], holders: [.controllers])

    /// The certificates of a control plane, with those of all components.
    package static let all: [Self] =
        [
            .apiServer, .kubeletClient, .frontProxyClient, .store, .storeClient, .kubeletServer, .administrator,
            .scheduler, .controllerManager, .kubelet, .proxy,
        ] + NodeSettings.defaults.components.flatMap(\.certificates) + [.reconciler]
}

extension ProcessRole {
    /// The certificates that the API server's process hands to this one.
    package var certificates: [ClusterCertificate] { ClusterCertificate.all.filter { $0.holders.contains(self) } }
}

extension ClientConfiguration {
    /// Creates a component's configuration for the API server on this machine.
    package init(
        _ component: ClusterCertificate,
        showing certificate: RenewableCertificate,
        caPEM: String,
        port: Int
    ) {
        var tls = TLSClientConfiguration(trust: .authorities(pem: caPEM))
        tls.certificate = certificate
        self.init(endpoint: .tcp(host: "127.0.0.1", port: port), tls: tls, userAgent: UserAgent.of(component.path))
    }
}
