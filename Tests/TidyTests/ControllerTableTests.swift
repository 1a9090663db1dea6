import Foundation
import TestPaths
import Testing

/// The table of controllers in `Sources/Components/Controllers/README.md`.
struct ControllerTableTests {
    /// The names that kube-controller-manager 1.37 takes for `--controllers`, without their suffix.
    private static let upstream = """
        bootstrap-signer certificatesigningrequest-approving certificatesigningrequest-cleaner
        certificatesigningrequest-signing cloud-node-lifecycle clusterrole-aggregation cronjob daemonset deployment
        device-taint-eviction disruption endpoints endpointslice endpointslice-mirroring ephemeral-volume
        garbage-collector horizontal-pod-autoscaler job kube-apiserver-serving-clustertrustbundle-publisher
        legacy-serviceaccount-token-cleaner namespace node-ipam node-lifecycle node-route persistentvolume-attach-detach
        persistentvolume-binder persistentvolume-expander persistentvolume-protection persistentvolumeclaim-protection
        pod-garbage-collector podcertificaterequest-cleaner podgroup-protection replicaset replicationcontroller
        resourceclaim resourcepoolstatusrequest resourcequota root-ca-certificate-publisher
        selinux-warning service-cidr service-lb serviceaccount serviceaccount-token statefulset storage-version-migrator
        storageversion-garbage-collector taint-eviction token-cleaner ttl-after-finished ttl
        validatingadmissionpolicy-status volumeattributesclass-protection
        """

    @Test func everyControllerHasATestOrAReason() throws {
        let text = try String(
            contentsOf: Repository.root.appending(path: "Sources/Components/Controllers/README.md"),
            encoding: .utf8
        )
        let rows = text.split(separator: "\n").filter { $0.hasPrefix("| ") }.dropFirst().map { line in
            line.split(separator: "|").map { $0.trimmingCharacters(in: [" ", "`"]) }
        }
        #expect(rows.map { $0[0] } == Self.upstream.split(whereSeparator: \.isWhitespace).map(String.init))
        for row in rows {
            try #require(row.count == 3 && !row[2].isEmpty, "\(row)")
            guard row[1] != "none" else { continue }
            // A folder of this target, or another target.
            let folders = ["Sources/Components/Controllers/\(row[1])/", "Sources/Components/\(row[1])/"]
            #expect(SourceTree.sources.contains { folders.contains(where: $0.path.hasPrefix) }, "\(row)")
            let names = row[2].split(separator: ".")
            let suites = SourceTree.tests.filter { $0.path.hasSuffix("/\(names[0]).swift") }
            #expect(suites.flatMap(\.lines).contains { $0.contains("func \(names[names.count - 1])(") }, "\(row)")
        }
    }
}
