import APIRules
import Documents
import KubernetesAPI
import KubernetesClient
import Testing
import Wire

@testable import Controllers

/// A revision as Kubernetes 1.32 wrote it, with null timestamps. If its hash or its template came out differently, an
/// upgrade or a migration would replace pods.
struct FormerRevisionTests {
    private static let hash = "7d7785c7dd"
    private static let data = """
        {"spec":{"template":{"$patch":"replace","metadata":{"creationTimestamp":null,"labels":{"a":"b"}},\
        "spec":{"containers":[{"image":"i:1","imagePullPolicy":"IfNotPresent","name":"c",\
        "ports":[{"containerPort":80,"protocol":"TCP"}],"resources":{"limits":{"cpu":"1"}},\
        "terminationMessagePath":"/dev/termination-log","terminationMessagePolicy":"File"}],\
        "dnsPolicy":"ClusterFirst","initContainers":[{"image":"i:1","imagePullPolicy":"IfNotPresent","name":"s",\
        "resources":{},"restartPolicy":"Always","terminationMessagePath":"/dev/termination-log",\
        "terminationMessagePolicy":"File"}],"restartPolicy":"Always","schedulerName":"default-scheduler",\
        "securityContext":{},"terminationGracePeriodSeconds":30,\
        "volumes":[{"ephemeral":{"volumeClaimTemplate":{"metadata":{"creationTimestamp":null},\
        "spec":{"accessModes":["ReadWriteOnce"],"resources":{"requests":{"storage":"1Gi"}},\
        "volumeMode":"Filesystem"}}},"name":"v"}]}}}}
        """

    private let template: CoreV1.PodTemplateSpec
    private let selector = MetaV1.LabelSelector { $0.matchLabels = ["a": "b"] }
    private let metadata = MetaV1.ObjectMeta {
        $0.namespace = "default"
        $0.name = "db"
    }

    init() throws {
        var set = try AppsV1.StatefulSet(json: Array(Self.data.utf8))
        Defaults.apply(to: &set)
        self.template = set.spec.template
    }

    @Test func statefulSetGetsTheSameRevision() {
        var simulation = Simulation([StatefulSetController()])
        simulation.create(
            AppsV1.StatefulSet {
                $0.metadata = self.metadata
                $0.spec.selector = self.selector
                $0.spec.template = self.template
            }
        )
        simulation.settle()
        let revisions = simulation.world.list(AppsV1.ControllerRevision.self)
        #expect(revisions.map(\.metadata.name) == ["db-\(Self.hash)"])
        let present = Self.data.replacing(#""creationTimestamp":null,"#, with: "")
            .replacing(#""creationTimestamp":null"#, with: "")
        #expect(revisions.map { String(decoding: $0.data.raw, as: UTF8.self) } == [present])
    }

    @Test func daemonSetKeepsItsRevision() {
        var simulation = Simulation([DaemonSetController()])
        simulation.create(CoreV1.Node { $0.metadata.name = "node" })
        simulation.create(
            AppsV1.ControllerRevision {
                $0.metadata.namespace = "default"
                $0.metadata.name = "db-\(Self.hash)"
                $0.metadata.labels = ["a": "b"]
                $0.data.raw = Array(Self.data.utf8)
                $0.revision = 1
            }
        )
        simulation.create(
            AppsV1.DaemonSet {
                $0.metadata = self.metadata
                $0.spec.selector = self.selector
                $0.spec.template = self.template
            }
        )
        simulation.settle()
        #expect(simulation.world.list(AppsV1.ControllerRevision.self).count == 1)
        let hashes = simulation.world.list(CoreV1.Pod.self).map { $0.metadata.labels[RevisionHistory.hashLabel] }
        #expect(hashes == [Self.hash])
    }
}
