import Documents
import Kubelet
import KubernetesAPI
import KubernetesClient
import Linux
import Testing
import Wire

@testable import DesiredObjects

/// The manifests directory of a control plane.
struct ManifestReconcilerTests {
    private static let namespace = "{apiVersion: v1, kind: Namespace, metadata: {name: shop}}"
    private static let pod = "apiVersion: v1\nkind: Pod\nmetadata: {name: p}\n"
    private static let maps = "namespaces/default/configmaps"

    private static func map(_ name: String, _ value: String = "one", metadata: String = "") -> String {
        "{apiVersion: v1, kind: ConfigMap, metadata: {name: \(name), \(metadata)}, data: {key: \(value)}}"
    }

    @Test func onlyALonePodIsStatic() {
        let texts = [
            Self.pod, "---\n\(Self.pod)---\n", "\(Self.pod)---\n\(Self.pod)", "kind: Service\n[", "kind: Pod\n[",
        ]
        #expect(texts.map { StaticPodFile(Array($0.utf8)) } == [.pod, .pod, .otherObjects, .otherObjects, .malformed])
    }

    @Test func theNumberOfClaimsIsLimited() {
        let text = (0...ManifestClaims.countMax).map { "node-\($0)=1" }.joined(separator: ",")
        let object: JSONValue = ["metadata": ["annotations": [ManifestClaims.annotation: .string(text)]]]
        #expect(ManifestClaims(of: object).times.count == ManifestClaims.countMax)
    }

    @Test func objectsAreAppliedKeptAndPruned() async throws {
        try await ManifestScene.run { scene in
            let kept = Self.map("kept", metadata: "annotations: {martlet.io/prune: 'false'}")
            try scene.write("a/1.yaml", Self.map("x"), Self.map("w", metadata: "namespace: shop"), Self.map("z"), kept)
            try scene.write("a/2.yaml", Self.namespace, "{apiVersion: example.com/v1, kind: Cat, metadata: {name: c}}")
            try scene.write("a/static.yaml", Self.pod)
            #expect(try await scene.settle() == ["the Cat c of 2.yaml is not applied"])
            try await scene.client.delete(CoreV1.ConfigMap.self, namespace: "default", name: "x")
            try await scene.settle()
            #expect(await scene.has("\(Self.maps)/x"))

            // The namespace is still needed, and `z` has only moved.
            try scene.write("a/1.yaml", Self.map("w", metadata: "namespace: shop"))
            try scene.write("a/3.yaml", Self.map("z", "two"))
            try Files.remove("\(scene.root)/a/2.yaml")
            #expect(try await scene.settle() == [])
            #expect(await !scene.has("\(Self.maps)/x"))
            #expect(await scene.get("\(Self.maps)/z")?["data"]?["key"] == "two")
            for path in ["\(Self.maps)/kept", "namespaces/shop"] { #expect(await scene.has(path)) }

            try Files.remove("\(scene.root)/a/1.yaml")
            try await scene.settle()
            #expect(await !scene.has("namespaces/shop"))
        }
    }

    @Test func anObjectThatIsKeptKeepsItsNamespace() async throws {
        try await ManifestScene.run { scene in
            try scene.write(
                "a/1.yaml",
                Self.namespace,
                Self.map("x", metadata: "namespace: shop, annotations: {martlet.io/prune: 'false'}")
            )
            try await scene.settle()
            try Files.remove("\(scene.root)/a/1.yaml")
            for _ in 1...2 { #expect(try await scene.settle() == []) }
            #expect(await scene.has("namespaces/shop"))
        }
    }

    @Test func onlyControlPlanesClaimObjects() async throws {
        try await ManifestScene.run { scene in
            _ = try await scene.client.create(CoreV1.Node { $0.metadata.name = "worker" })
            _ = try await scene.client.create(
                CoreV1.ConfigMap {
                    $0.metadata.namespace = "default"
                    $0.metadata.name = "x"
                    $0.metadata.annotations = [ManifestClaims.annotation: "worker=2000,no/name=2000"]
                }
            )
            try scene.write("a/1.yaml", Self.map("x"))
            #expect(try await scene.settle() == [])
            #expect(await scene.get("\(Self.maps)/x")?["data"]?["key"] == "one")
        }
    }

    @Test(arguments: [("name: c", ""), ("name: C_", "spec.containers[0].name"), ("name: c, comand: []", "comand")])
    func errorsOfStaticPodsAreNamed(container: String, named: String) {
        let problem = StaticPodFile.problem(in: Array("\(Self.pod)spec: {containers: [{image: i, \(container)}]}".utf8))
        #expect(named.isEmpty ? problem == nil : problem?.contains(named) == true)
    }

    @Test func damagedFilesDestroyNoData() async throws {
        try await ManifestScene.run { scene in
            try scene.write("a/1.yaml", Self.map("x"), Self.namespace)
            try await scene.settle()
            let unreadable = ["the manifest \(scene.root)/a/1.yaml cannot be read"]
            for text in ["", "\n", Self.map("x", metadata: "namespace: 1"), "{apiVersion: v1, ki", "apiVersion: v1"] {
                try scene.write("a/1.yaml", text)
                #expect(try await scene.settle() == unreadable)
            }
            try Files.rename("\(scene.root)/a", to: "\(scene.root)/unmounted")
            #expect(try await scene.settle().count == 1)
            try Files.makeDirectories("\(scene.root)/a")
            #expect(try await scene.settle() == ["the manifests are gone from \(scene.root)/a"])
            #expect(await scene.has("\(Self.maps)/x"))

            // A file that is still growing prunes nothing.
            var reconciler = scene.reconciler()
            for length in 1...3 {
                try scene.write("a/1.yaml", String(repeating: "#", count: length))
                for _ in 0...ManifestReconciler.looksPerPass { try await reconciler.look() }
            }
            #expect(await scene.has("\(Self.maps)/x"))

            try scene.write("a/1.yaml", Self.map("x"))
            #expect(try await scene.settle() == ["the Namespace shop of 1.yaml is not pruned"])
            #expect(await scene.has("namespaces/shop"))
        }
    }

    @Test func theNewestCopyCountsAndTheLastOnePrunes() async throws {
        try await ManifestScene.run { scene in
            for name in ["a", "b"] {
                _ = try await scene.client.create(
                    CoreV1.Node {
                        $0.metadata.name = name
                        $0.metadata.labels = [NodeTrust.controlPlaneLabel: ""]
                    }
                )
            }
            try scene.write("a/1.yaml", Self.map("x", "old"))
            try scene.write("b/1.yaml", Self.map("x", "new"), modified: 2000)
            for node in ["a", "b", "a"] { try await scene.settle(node) }
            #expect(await scene.get("\(Self.maps)/x")?["data"]?["key"] == "new")
            #expect(try await scene.settle("a") == ["the ConfigMap x of 1.yaml is not applied"])
            try scene.write("a/1.yaml", Self.map("x", "new"))
            #expect(try await scene.settle("a") == [])
            try scene.write("a/1.yaml", Self.map("x", "old"))
            try Files.remove("\(scene.root)/b/1.yaml")
            try await scene.settle("b")
            #expect(await scene.has("\(Self.maps)/x"))
            try await scene.settle("a")
            #expect(await scene.get("\(Self.maps)/x")?["data"]?["key"] == "old")
            try Files.remove("\(scene.root)/a/1.yaml")
            try await scene.settle("a")
            #expect(await !scene.has("\(Self.maps)/x"))
        }
    }
}
