import APIServer
import Controllers
import Documents
import Kubelet
import KubernetesClient
import Logging
import Runtime
import Settings
import Testing
import Transport

@testable import NodeConfiguration

/// Every field of a component's configuration can be reached by a setting, or is listed here as the node's own affair.
///
/// The test gives each setting another value, and sees which fields change. A new field without a setting fails it.
struct ComponentConfigurationTests {
    /// Values for the settings that the usual ones of their form do not fit, with the settings that they need.
    private static let lines = [
        "--data-dir /other --pod-cidr 10.2.0.0/16",
        "--node-name a --node-ip 192.0.2.9 --cluster-domain a.example --service-cidr 10.1.0.0/16 --state-dir /none",
        "--feature-gates HPAScaleToZero=true --node-labels a=b --node-taints a:NoSchedule --cloud-provider external",
        "--oci-runtime runc --runtime-handlers a=b --network-backend none --registry-config-path /a",
        "--kubelet-arg address=192.0.2.9 --kubelet-arg kube-reserved=cpu=1 --kubelet-arg system-reserved=cpu=1",
        "--kubelet-arg reserved-cpus=0 --kubelet-arg cpu-manager-policy=static",
        "--kubelet-arg container-log-max-size=1Mi --kubelet-arg memory-throttling-factor=0.9",
        "--kubelet-arg enforce-node-allocatable=none --kubelet-arg cgroups-per-qos=false",
        "--kubelet-arg allowed-unsafe-sysctls=net.core.* --kubelet-arg eviction-hard=nodefs.available<1Gi",
        "--kubelet-arg user-namespaces-ids-per-pod=131072 --kubelet-arg image-maximum-gc-age=1h",
        "--kubelet-arg image-pull-credentials-verification-policy=NeverVerifyAllowlistedImages "
            + "--kubelet-arg preloaded-images-verification-allowlist=busybox",
        "--kube-apiserver-arg service-node-port-range=1-2 --kube-apiserver-arg service-account-jwks-uri=https://a",
        "--kube-apiserver-arg oidc-issuer-url=https://a --kube-apiserver-arg oidc-client-id=a",
        "--kube-apiserver-arg authorization-mode=AlwaysAllow",
        "--enable-admission-plugins AlwaysPullImages --disable-admission-plugins Priority",
    ]

    /// The options with each single setting changed, and with each of the `lines`.
    private static func variations() throws -> [ClusterOptions] {
        let single = NodeSettings.schema.settings.flatMap { setting in
            let texts =
                switch setting.form {
                case _ where setting.traits.contains(.path): ["/dev/null"]
                case .boolean: ["true", "false"]
                case .choice(let words): words
                default: ["84", "77s"]
                }
            return texts.map { NodeDocument(saved: [setting.flag: $0]) }
        }
        return try (single + Self.lines.map(NodeDocument.init(arguments:))).compactMap { changed in
            var record = NodeRecord(flags: ["--data-dir": "/nonexistent", "--node-ip": "192.0.2.1"])
            record.settings.merge(changed)
            return try? ClusterOptions(record)
        }
    }

    /// Returns the names of the fields that are the same in all configurations.
    private static func constantFields(of configurations: [some Any]) -> Set<String> {
        var values: [String: Set<String>] = [:]
        for configuration in configurations {
            for (name, value) in Mirror(reflecting: configuration).children {
                // The sorting undoes the random order of sets and dictionaries.
                values[name ?? "", default: []].insert(
                    String(String(describing: value).unicodeScalars.sorted().map(Character.init))
                )
            }
        }
        return Set(values.filter { $0.value.count == 1 }.keys)
    }

    @Test func everyFieldHasASetting() throws {
        let all = try Self.variations()
        let kubelet: Set = [
            // Certificates, and the node's part in its cluster.
            "serverCertificate", "certificateDirectory", "requestsServerCertificate", "clientCAPEM", "clientCAPath",
            "registersNode", "restoresDeletedNode", "areNodeIPsDetected", "hasOtherNodes", "sharesPodManifestPath",
            "ownsCgroupRoot",
            // Connections to other components.
            "isOnlyControlPlane", "imageServer", "ingressLogPath", "ingressMetrics", "stuckPodsObserver",
            "shutdownSocket", "maintenance", "volumeCopies", "reclaimDisk", "reservedUserIDs",
            // Their settings take only addresses and programs, which the variations do not make up.
            "externalIPs", "credentialProviders",
        ]
        // `refusesCgroupV1` can only be set on a machine with cgroup v2.
        let kubelets = all.compactMap { try? $0.kubeletConfiguration() }
        #expect(Self.constantFields(of: kubelets).subtracting(["refusesCgroupV1"]) == kubelet)

        let server: Set = [
            // Listeners, certificates and keys.
            "addresses", "tls", "limits", "serviceAccountKey", "kubeletClient", "proxyAuthentication", "proxyIdentity",
            // The node's part in its cluster, and connections to other components.
            "takesBootstrapTokens", "runsControlLoops", "sharesStore", "shouldWithdraw", "componentHealth", "dashboard",
            "loopHealth", "ownObjectsInterval", "clock",
        ]
        let unused = TLSServerConfiguration(certificate: RenewableCertificate(chainPEM: "", privateKeyPEM: ""))
        let servers = all.compactMap { options in
            var configuration = APIServer.Configuration(tls: unused)
            return (try? options.apply(to: &configuration)).map { configuration }
        }
        // The other two need files with content: see `ServerFlagsTests`, and the transcripts in `Configuration`.
        #expect(Self.constantFields(of: servers).subtracting(["files", "admission"]) == server)

        let runtime: Set = [
            // The node finds the shim and the CNI plugins, and follows the kubelet's cgroup driver.
            "shimPath", "cniBinDirs", "prefersSystemdCgroups", "sharedNetworkNamespaces", "imagePeers",
            "networkObserver",
        ]
        #expect(Self.constantFields(of: all.map(\.runtimeConfiguration)) == runtime)

        let address = ClientConfiguration(endpoint: .tcp(host: "127.0.0.1", port: 1), tls: nil, userAgent: "test")
        let logger = Logger(label: "test")
        let usual = ControllerManager.Configuration(
            client: try KubernetesClient(address, logger: logger),
            rootCAPEM: "",
            seed: 0,
            logger: logger
        )
        let managers = all.map { options in
            var configuration = usual
            options.apply(to: &configuration)
            return configuration
        }
        let manager: Set = [
            "client", "accountConnections", "rootCAPEM", "signingAuthority", "additionalControllers",
            "leaderElectionIdentity", "hasKubelets",
            "isOnlyCandidate", "clock", "seed", "logger",
        ]
        #expect(Self.constantFields(of: managers) == manager)
    }
}
