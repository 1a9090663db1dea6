internal import KubernetesAPI

/// The objects that the load consists of.
enum APIObjects {
    static let configMaps = "/api/v1/namespaces/bench/configmaps"
    static let pods = "/api/v1/namespaces/bench/pods"
    /// The collection for the large list.
    static let large = "/api/v1/namespaces/bench-large/configmaps"
    private static let largeBytes = 100_000
    /// The size of a listed pod.
    static let podBytes = 4_096

    /// Custom objects with a minimal schema.
    static let customObjects = "/apis/bench.martlet.example/v1/namespaces/bench/loads"
    static let customDefinition = """
        {"apiVersion":"apiextensions.k8s.io/v1","kind":"CustomResourceDefinition",\
        "metadata":{"name":"loads.bench.martlet.example"},"spec":{"group":"bench.martlet.example",\
        "scope":"Namespaced","names":{"plural":"loads","singular":"load","kind":"Load"},\
        "versions":[{"name":"v1","served":true,"storage":true,"schema":{"openAPIV3Schema":{"type":"object",\
        "properties":{"spec":{"type":"object","properties":{"size":{"type":"integer","minimum":1},\
        "text":{"type":"string"},"tags":{"type":"array","items":{"type":"string"}}}}}}}}]}}
        """

    static func custom(_ name: String) -> [UInt8] {
        let text = String(repeating: "x", count: 512)
        return Array(
            """
            {"apiVersion":"bench.martlet.example/v1","kind":"Load","metadata":{"name":"\(name)"},\
            "spec":{"size":3,"text":"\(text)","tags":["a","b","c"]}}
            """.utf8
        )
    }

    private static let namespaces = ["bench", "bench-changed", "bench-large", "bench-writes"]

    /// The objects that must exist before pods can be created.
    static let setup: [(path: String, body: [UInt8])] = Self.namespaces.flatMap { name in
        let account = ObjectEnvelope(CoreV1.ServiceAccount { $0.metadata.name = "default" }.underlying).bytes()
        return [("/api/v1/namespaces", Self.namespace(name)), ("/api/v1/namespaces/\(name)/serviceaccounts", account)]
    }

    private static func namespace(_ name: String) -> [UInt8] {
        ObjectEnvelope(CoreV1.Namespace { $0.metadata.name = name }.underlying).bytes()
    }

    static func large(_ name: String) -> [UInt8] {
        let object = CoreV1.ConfigMap {
            $0.metadata.name = name
            $0.data = ["key": String(repeating: "x", count: Self.largeBytes)]
        }
        return ObjectEnvelope(object.underlying).bytes()
    }

    static func configMap(_ name: String, revision: Int = 0) -> [UInt8] {
        let object = CoreV1.ConfigMap {
            $0.metadata.name = name
            $0.data = ["key": String(repeating: "x", count: 512), "revision": String(revision)]
        }
        return ObjectEnvelope(object.underlying).bytes()
    }

    /// - Parameter bytes: roughly how large the stored pod is.
    static func pod(_ name: String, node: String = "", bytes: Int) -> [UInt8] {
        let object = CoreV1.Pod {
            $0.metadata.name = name
            $0.metadata.labels = ["app": "bench"]
            // What defaults and admission add takes about 600 bytes.
            $0.metadata.annotations = ["padding": String(repeating: "x", count: max(bytes - 600, 0))]
            $0.spec.nodeName = node
            $0.spec.automountServiceAccountToken = false
            $0.spec.containers = [
                CoreV1.Container {
                    $0.name = "main"
                    $0.image = "registry.example/bench:1"
                }
            ]
        }
        return ObjectEnvelope(object.underlying).bytes()
    }
}
