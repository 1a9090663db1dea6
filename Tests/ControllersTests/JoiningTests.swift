import ControllerRuntime
import Controllers
import Core
import Identity
import KubernetesAPI
import KubernetesClient
import Testing
import Wire

/// The controllers that nodes need to join.
struct JoiningTests {
    private static let now = Instant(nanosecondsSinceEpoch: 1_700_000_000_000_000_000)
    private static let signature =
        "eyJhbGciOiJIUzI1NiIsImtpZCI6ImFiY2RlZiJ9..psz1NayrXM3IaFzKZGsb5n_mBl7MjtlsZ1xE8MRmF_4"

    /// A token that expires after a minute, and cluster-info with its signature.
    private func signedWorld() throws -> World {
        var record = BootstrapToken.Record(try #require(BootstrapToken("abcdef.0123456789abcdef")))
        record.expiration = Self.now.secondsSinceEpoch + 60
        var world = World()
        var secret = CoreV1.Secret()
        var info = CoreV1.ConfigMap()
        secret.metadata.namespace = "kube-system"
        secret.metadata.name = "bootstrap-token-abcdef"
        secret.type = "bootstrap.kubernetes.io/token"
        secret.data = record.data
        info.metadata.namespace = "kube-public"
        info.metadata.name = "cluster-info"
        info.data = ["kubeconfig": "content", "jws-kubeconfig-abcdef": Self.signature]
        world.insert(secret, indexes: [.namespace])
        world.insert(info)
        return world
    }

    @Test(arguments: [(59, 0), (60, 1)]) func aTokenAndItsSignatureGoWhenItExpires(age: Int, writes: Int) throws {
        let world = try self.signedWorld()
        let now = Self.now + .seconds(age)
        let signing = BootstrapSigner().reconcile(BootstrapSigner.clusterInfo, world, now: now)
        let secret = ObjectKey(namespace: "kube-system", name: "bootstrap-token-abcdef")
        let cleaning = TokenCleaner().reconcile(secret, world, now: now)
        #expect(signing.writes.count == writes && cleaning.writes.count == writes)
        #expect(cleaning.requeueAt == (writes == 0 ? Self.now + .seconds(60) : nil))
    }

    @Test func aSecretOfAnOddFormSignsButDoesNotAuthenticate() throws {
        let data = [
            "token-id": "abcdef", "token-secret": "Short", "usage-bootstrap-signing": "true",
            "usage-bootstrap-authentication": "true",
        ]
        let record = BootstrapToken.Record(
            secretName: "bootstrap-token-abcdef",
            data: data.mapValues { Array($0.utf8) }
        )
        #expect(record?.usages == [.signing])
    }

    /// A node that reports an address, and requests a serving certificate; by default for its name and that address.
    struct Request: Sendable {
        var node = "worker"
        var address = "192.0.2.3"
        var requester: String?
        var dnsName: String?
        var ipAddress: String?
        /// The condition that it gets; nil if it stays pending.
        var decision: String? = "Denied"
    }

    @Test(arguments: [
        Request(decision: "Approved"), Request(node: "worker.example.org", decision: "Approved"),
        Request(node: "192.0.2.3", decision: "Approved"), Request(requester: "other", decision: nil),
        Request(dnsName: "example.org", decision: nil), Request(ipAddress: "192.0.2.4", decision: nil),
        // An API server's names, and the address of one that has no Node.
        Request(node: "kubernetes"), Request(node: "api.example.org"), Request(node: "a.wild.example.org"),
        Request(address: "192.0.2.1"), Request(address: "2001:db8::100"), Request(address: "192.0.2.9"),
        // Another node's, however they are spelled.
        Request(address: "192.0.2.2"), Request(address: "2001:db8::2"), Request(node: "192.0.2.2"),
        Request(dnsName: "other"), Request(node: "other.example.org"),
        // Those of Services, pods and loopback.
        Request(node: "hook.default.svc"), Request(node: "hook.default"), Request(node: "10-244-0-2.default.pod"),
        Request(address: "10.32.0.7"),
        Request(address: "10.96.0.7"), Request(node: "10.96.0.7"), Request(address: "192.0.2.200"),
        Request(address: "127.0.0.2"), Request(node: "localhost"), Request(node: "a.localhost"),
    ])
    func aServingCertificateNamesOnlyItsNode(_ asked: Request) throws {
        var world = World()
        let others = ["192.0.2.2", "2001:DB8:0::2", "Other.example.org."]
        for (name, addresses) in [(asked.node, [asked.address]), ("other", others)] {
            var node = CoreV1.Node { $0.metadata.name = name }
            node.status.addresses = addresses.map { address in CoreV1.NodeAddress { $0.address = address } }
            world.insert(node)
        }
        world.insert(
            CoreV1.Service {
                $0.metadata.namespace = "default"
                $0.metadata.name = "hook"
            }
        )
        var servers = CoreV1.Endpoints {
            $0.metadata.namespace = "default"
            $0.metadata.name = "kubernetes"
        }
        servers.subsets = [CoreV1.EndpointSubset { $0.addresses = [CoreV1.EndpointAddress { $0.ip = "192.0.2.9" }] }]
        world.insert(servers)
        world.insert(
            NetworkingV1.ServiceCIDR {
                $0.metadata.name = "more"
                $0.spec.cidrs = ["10.32.0.0/24"]
            }
        )
        var profile = CertificateProfile(
            commonName: "system:node:\(asked.node)",
            organizations: ["system:nodes"],
            usages: [.server]
        )
        profile.dnsNames = [asked.dnsName ?? asked.node]
        profile.ipAddresses = [asked.ipAddress ?? asked.address]
        var request = CertificatesV1.CertificateSigningRequest { $0.metadata.name = "csr" }
        request.spec.request = Array(
            try CertificateRequest.make(profile, privateKeyPEM: CertificateRequest.makeKey()).utf8
        )
        request.spec.signerName = "kubernetes.io/kubelet-serving"
        request.spec.usages = ["digital signature", "server auth"]
        request.spec.username = "system:node:\(asked.requester ?? asked.node)"
        request.spec.groups = ["system:nodes"]
        world.insert(request)
        let reserved = ReservedNames(
            serverNames: ["kubernetes", "API.example.org", "*.wild.example.org", "192.0.2.1", "2001:db8:0::100"],
            ranges: [try #require(CIDR("10.96.0.0/12"))],
            pool: AddressPool(["192.0.2.200/30"])
        )
        let result = KubeletServingApprover(reserved: reserved).reconcile(ObjectKey(name: "csr"), world, now: Self.now)
        let decisions = result.writes.flatMap { write -> [String] in
            guard case .updateSubresource(let object, "approval") = write.action else { return [] }
            return CertificatesV1.CertificateSigningRequest(underlying: object).status.conditions.map(\.type.rawValue)
        }
        #expect(decisions.first == asked.decision)
    }
}
