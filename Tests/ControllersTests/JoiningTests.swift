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
        var (world, secret, info) = (World(), CoreV1.Secret(), CoreV1.ConfigMap())
        (secret.metadata.namespace, secret.metadata.name) = ("kube-system", "bootstrap-token-abcdef")
        (secret.type, secret.data) = ("bootstrap.kubernetes.io/token", record.data)
        (info.metadata.namespace, info.metadata.name) = ("kube-public", "cluster-info")
        info.data = ["kubeconfig": "content", "jws-kubeconfig-abcdef": Self.signature]
        world.insert(secret, indexes: [.namespace])
        world.insert(info)
        return world
    }

    @Test(arguments: [(59, 0), (60, 1)]) func aTokenAndItsSignatureGoWhenItExpires(age: Int, writes: Int) throws {
        let (world, now) = (try self.signedWorld(), Self.now + .seconds(age))
        let signing = BootstrapSigner().reconcile(BootstrapSigner.clusterInfo, world, now: now)
        let secret = ObjectKey(namespace: "kube-system", name: "bootstrap-token-abcdef")
        let cleaning = TokenCleaner().reconcile(secret, world, now: now)
        #expect(signing.writes.count == writes && cleaning.writes.count == writes)
        #expect(cleaning.requeueAt == (writes == 0 ? Self.now + .seconds(60) : nil))
    }

    /// A node that reports an address, and requests a serving certificate; by default for its name and that address.
    struct Request: Sendable {
        var node = "worker"
        var address = "192.0.2.3"
        var requester: String?
        var dnsName: String?
        var ipAddress: String?
        var isApproved = false
    }

    @Test(arguments: [
        Request(isApproved: true), Request(requester: "other"), Request(dnsName: "example.org"),
        Request(ipAddress: "192.0.2.4"), Request(node: "kubernetes"), Request(node: "hook.default.svc"),
        Request(address: "192.0.2.1"), Request(address: "192.0.2.2"), Request(address: "10.96.0.7"),
        Request(address: "127.0.0.2"),
    ])
    func aServingCertificateNamesOnlyItsNode(_ asked: Request) throws {
        var world = World()
        for (name, address) in [(asked.node, asked.address), ("other", "192.0.2.2")] {
            var node = CoreV1.Node { $0.metadata.name = name }
            node.status.addresses = [CoreV1.NodeAddress { ($0.type, $0.address) = ("InternalIP", address) }]
            world.insert(node)
        }
        var profile = CertificateProfile(
            commonName: "system:node:\(asked.node)",
            organizations: ["system:nodes"],
            usages: [.server]
        )
        (profile.dnsNames, profile.ipAddresses) = ([asked.dnsName ?? asked.node], [asked.ipAddress ?? asked.address])
        var request = CertificatesV1.CertificateSigningRequest { $0.metadata.name = "csr" }
        request.spec.request = Array(
            try CertificateRequest.make(profile, privateKeyPEM: CertificateRequest.makeKey()).utf8
        )
        request.spec.signerName = "kubernetes.io/kubelet-serving"
        request.spec.usages = ["digital signature", "server auth"]
        request.spec.username = "system:node:\(asked.requester ?? asked.node)"
        request.spec.groups = ["system:nodes"]
        world.insert(request)
        let approver = KubeletServingApprover(
            reservedNames: ["kubernetes", "192.0.2.1"],
            reservedRanges: [try #require(CIDR("10.96.0.0/12"))]
        )
        let result = approver.reconcile(ObjectKey(name: "csr"), world, now: Self.now)
        #expect(result.writes.isEmpty != asked.isApproved)
    }
}
