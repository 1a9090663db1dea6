internal import Core
package import Identity
internal import KubernetesClient
package import Transport

/// A certificate that one of the cluster's CAs issues, with its subject.
package enum ClusterCertificate: Int, Sendable, CaseIterable {
    /// The API server's serving certificate.
    case apiServer
    /// The API server's client certificate for kubelets.
    case kubeletClient
    /// The API server's client certificate for aggregated API servers, to which it proxies users' requests.
    case frontProxyClient
    /// The store's serving certificate.
    case store
    /// The client certificate for the store.
    case storeClient
    /// The kubelet's serving certificate.
    case kubeletServer
    case administrator
    case scheduler
    case controllerManager
    case kubelet
    case proxy
    case dns
    case ingressController
    /// The client certificate with which `martlet up` maintains the default objects. It lets the audit log distinguish
    /// those requests from the administrator's.
    case reconciler

    /// The common name with which the API server proxies users' requests to aggregated API servers.
    package static let frontProxyName = "front-proxy-client"
    /// The common name with which the API server connects to kubelets.
    static let kubeletClientName = "kube-apiserver-kubelet-client"
    /// The user name of the ingress controller.
    static let ingressControllerName = "system:martlet:ingress-controller"

    /// The path of the certificate's files relative to `pki/`, without `.crt` or `.key`.
    package var path: String {
        switch self {
        case .apiServer: "apiserver"
        case .kubeletClient: "apiserver-kubelet-client"
        case .frontProxyClient: "front-proxy-client"
        case .store: "etcd/server"
        case .storeClient: "etcd/client"
        case .kubeletServer: "kubelet-server"
        case .administrator: "admin"
        case .controllerManager: "controller-manager"
        case .ingressController: "ingress-controller"
        case .reconciler: "upkeep"
        case .scheduler, .kubelet, .proxy, .dns: "\(self)"
        }
    }

    package func profile(_ options: ClusterOptions) -> CertificateProfile {
        var profile = self.subject(nodeName: options.nodeName)
        guard profile.usages.contains(.server) else { return profile }
        profile.dnsNames = [options.nodeName, "localhost"]
        profile.ipAddresses = ["127.0.0.1"] + options.nodeAddresses.map(\.description)
        if self == .apiServer {
            let hosts = options.sharedServerNames + (options.hostNames?.lines ?? [])
            for host in hosts where !(profile.dnsNames + profile.ipAddresses).contains(host) {
                if IPAddress(host) == nil { profile.dnsNames.append(host) } else { profile.ipAddresses.append(host) }
            }
        }
        return profile
    }

    private func subject(nodeName: String) -> CertificateProfile {
        let node = "system:node:\(nodeName)"
        return switch self {
        case .apiServer: .init(commonName: "kube-apiserver", usages: [.server])
        // It has no group, because a node reports its own address and could direct the API server to any server, even
        // to the API server itself.
        case .kubeletClient: .init(commonName: Self.kubeletClientName, usages: [.client])
        case .frontProxyClient: .init(commonName: Self.frontProxyName, usages: [.client])
        case .store: .init(commonName: nodeName, usages: [.server, .client])
        case .storeClient: .init(commonName: "store-client", usages: [.client])
        case .kubeletServer: .init(commonName: node, organizations: ["system:nodes"], usages: [.server])
        case .administrator:
            .init(commonName: "kubernetes-admin", organizations: ["system:masters"], usages: [.client])
        case .scheduler: .init(commonName: "system:kube-scheduler", usages: [.client])
        case .controllerManager: .init(commonName: "system:kube-controller-manager", usages: [.client])
        case .kubelet: .init(commonName: node, organizations: ["system:nodes"], usages: [.client])
        case .proxy: .init(commonName: "system:kube-proxy", usages: [.client])
        case .dns: .init(commonName: "system:kube-dns", organizations: ["martlet:dns"], usages: [.client])
        case .ingressController: .init(commonName: Self.ingressControllerName, usages: [.client])
        case .reconciler: .init(commonName: "system:martlet", organizations: ["system:masters"], usages: [.client])
        }
    }
}

extension ProcessRole {
    /// The certificates that the API server's process hands to this one.
    package var certificates: [ClusterCertificate] {
        switch self {
        case .api: []
        case .controllers: [.controllerManager, .scheduler, .ingressController, .kubeletServer, .reconciler]
        case .node: [.kubelet, .kubeletServer, .proxy, .dns]
        }
    }
}

extension ClientConfiguration {
    /// Creates a component's configuration for the API server on this machine.
    package init(
        _ component: ClusterCertificate,
        showing certificate: RenewableCertificate,
        authorityPEM: String,
        port: Int
    ) {
        var tls = TLSClientConfiguration(trust: .authorities(pem: authorityPEM))
        tls.certificate = certificate
        self.init(endpoint: .tcp(host: "127.0.0.1", port: port), tls: tls, userAgent: UserAgent.of(component.path))
    }
}
