import Core
import Identity
import KubernetesAPI
import Settings
import Testing
import Wire

@testable import ClusterPKI
@testable import HighAvailability
@testable import Lifecycle
@testable import Node
@testable import NodeConfiguration
@testable import Reporting
@testable import Supervision

/// The decisions of `init`, `join`, `upgrade`, `backup` and `certs` that need no machine.
struct ClusterDecisionTests {
    private static let now = ClusterAuthority.clockStart

    @Test func kubeadmsFileBecomesFlagsAndWarnings() throws {
        let yaml = """
            apiVersion: kubeadm.k8s.io/v1beta4
            kind: InitConfiguration
            localAPIEndpoint: {advertiseAddress: 192.0.2.1, bindPort: 7443}
            nodeRegistration: {criSocket: "unix:///run/other.sock", taints: null, name: ""}
            bootstrapTokens: [{ttl: 1h}, {ttl: 2h}]
            skipPhases: [mark-control-plane]
            ---
            apiVersion: kubeadm.k8s.io/v1beta4
            kind: ClusterConfiguration
            apiServer:
              certSANs: [a.example, 192.0.2.9]
              extraArgs: [{name: audit-log-maxage, value: "3"}, {name: profiling, value: "false"}]
            proxy: {disabled: true}
            dns: {}
            """
        let file = try KubeadmConfiguration(yaml: Array(yaml.utf8), for: .initialization)
        #expect(
            file.settings.flags == [
                "--node-ip": "192.0.2.1", "--secure-port": "7443",
                "--apiserver-cert-extra-sans": "a.example,192.0.2.9", "--audit-log-maxage": "3",
                "--skip-phases": "addon/kube-proxy,mark-control-plane",
                "--container-runtime-endpoint": "unix:///run/other.sock",
            ]
        )
        #expect(file.arguments == ["--token-ttl=1h"])
        #expect(file.ignored == ["InitConfiguration.bootstrapTokens[1].ttl"] && file.refused.isEmpty)
        #expect(try KubeadmConfiguration(yaml: Array(yaml.utf8), for: .join).settings.isEmpty)
    }

    @Test(arguments: ["kind: InitConfiguration", "{apiVersion: kubeadm.k8s.io/v1beta2, kind: InitConfiguration}", "[]"])
    func otherFilesAreRefused(yaml: String) {
        #expect(throws: BootstrapError.self) { try KubeadmConfiguration(yaml: Array(yaml.utf8), for: .initialization) }
    }

    @Test(arguments: [(32, 32, true), (29, 32, true), (28, 32, false), (33, 32, false)])
    func kubeletsMayLagThreeVersions(kubelet: Int, server: Int, isAllowed: Bool) {
        #expect((VersionSkew.blocker(kubelet: kubelet, server: server) == nil) == isAllowed)
    }

    @Test func aControlPlaneMindsAllOtherNodes() {
        func refusers(to new: Int) -> [Substring] {
            VersionSkew.blockers(from: 32, to: new, controlPlanes: ["a": 31], workers: ["old": 29, "new": 32])
                .map { $0.prefix { $0 != ":" } }
        }
        #expect(refusers(to: 32) == [])
        #expect(refusers(to: 33) == ["a", "old"])
        #expect(refusers(to: 31) == ["new"])
        #expect(refusers(to: 30) == ["v1.32 to v1.30 skips a minor version", "new"])
        #expect(VersionSkew.minor(in: ProgramVersion.text) == 37)
    }

    @Test func aMemberDepartsOnlyAfterAnUnbrokenSilence() {
        var departures = MemberDepartures()
        #expect(departures.departed(of: [1, 2], now: Self.now) == [])
        #expect(departures.departed(of: [1], now: Self.now + .seconds(14)) == [])
        #expect(departures.departed(of: [1, 2], now: Self.now + .seconds(15)) == [1])
        #expect(departures.departed(of: [1], learners: [1], now: Self.now + .seconds(44)) == [])
        #expect(departures.departed(of: [1], learners: [1], now: Self.now + .seconds(45)) == [1])
    }

    @Test(arguments: [("node.kubernetes.io/unschedulable", true), ("example.com/untrusted", false)])
    func aNodeCannotShedItsTaintsByLeaving(taint: String, isLeaving: Bool) {
        let node = CoreV1.Node {
            $0.metadata.annotations[NodeRegistration.leavingAnnotation] = "true"
            $0.spec.taints = [CoreV1.Taint { $0.key = taint }]
        }
        #expect(node.isLeaving == isLeaving)
    }

    @Test func retentionSeesOnlyANodesOwnBackups() {
        let names = [
            "martlet-a-100.tar", "martlet-a-99.tar", "martlet-a-2-50.tar", "martlet-a-98.tar.partial", "x.tar",
        ]
        #expect(BackupSchedule.backups(among: names, node: "a").map(\.seconds) == [99, 100])
        #expect(BackupSchedule.backups(among: names, node: "a-2").map(\.seconds) == [50])
    }

    @Test(arguments: [(KeyRotation.Subject.clusterAuthority, "ca"), (.storeAuthority, "etcd/ca")])
    func aNewAuthorityIsTrustedBeforeItSigns(subject: KeyRotation.Subject, name: String) async throws {
        let old = try CertificateAuthority(commonName: "old", now: Self.now)
        let original = ["\(name).crt": old.certificatePEM, "\(name).key": old.privateKeyPEM]
        var files = original
        func advance() async throws -> (stage: KeyRotation.Stage, trusted: Int, oldSigns: Bool) {
            let stage = try await KeyRotation.advance(subject, in: &files, now: Self.now)
            #expect(Set(files.keys).isSubset(of: SharedKeys.names))
            let bundle = try #require(files["\(name).crt"])
            let signer = try CertificateAuthority(certificatePEM: bundle, privateKeyPEM: #require(files["\(name).key"]))
            let issued = try signer.issue(.init(commonName: "a", usages: [.client]), now: Self.now).certificatePEM
            let oldSigns = try PublicKeyPin.all(in: old.certificatePEM)[0].hasSigned(issued)
            return (stage, try PublicKeyPin.all(in: bundle).count, oldSigns)
        }
        #expect(try await advance() == (.trust, 2, true))
        #expect(try await advance() == (.sign, 2, false))
        #expect(try await advance() == (.retire, 1, false))
        #expect(Set(files.keys) == Set(original.keys))
    }

    @Test func sealedKeysOpenOnlyUnchangedAndWithTheirKey() throws {
        let key = CertificateKey()
        var sealed = try key.seal("secret")
        #expect(CertificateKey(key.text)?.open(sealed) == "secret")
        #expect(CertificateKey().open(sealed) == nil)
        sealed[14] ^= 1
        #expect(key.open(sealed) == nil)
        #expect(key.open([]) == nil)
        #expect(CertificateKey(String(key.text.dropLast()) + "g") == nil)
    }
}
