/// The kinds on which real clusters spend their time, with objects of a usual size. They are written as text, which
/// costs the client next to nothing.
enum APIWorkload: String, Sendable {
    /// A custom resource with 12 list items, defaults, printer columns and one CEL rule.
    case site
    case deployment
    case pod

    static let siteDefinition = """
        {"apiVersion":"apiextensions.k8s.io/v1","kind":"CustomResourceDefinition","metadata":{\
        "name":"sites.bench.martlet.example"},"spec":{"group":"bench.martlet.example","scope":"Namespaced","names":{\
        "plural":"sites","kind":"Site"},"versions":[{"name":"v1","served":true,"storage":true,"subresources":{\
        "status":{}},"additionalPrinterColumns":[{"name":"Replicas","type":"integer","jsonPath":".spec.replicas"},{\
        "name":"Version","type":"string","jsonPath":".spec.version"},{"name":"Ready","type":"string",\
        "jsonPath":".status.conditions[?(@.type==\\"Ready\\")].status"},{"name":"Age","type":"date",\
        "jsonPath":".metadata.creationTimestamp"}],"schema":{"openAPIV3Schema":{"type":"object","properties":{"spec":{\
        "type":"object","properties":{"replicas":{"type":"integer","minimum":0},"maxReplicas":{"type":"integer",\
        "default":100},"version":{"type":"string"},"routes":{"type":"array","maxItems":64,\
        "x-kubernetes-list-type":"map","x-kubernetes-list-map-keys":["name"],"items":{"type":"object","properties":{\
        "name":{"type":"string","maxLength":63},"host":{"type":"string"},"port":{"type":"integer","minimum":1,\
        "maximum":65535},"protocol":{"type":"string","enum":["TCP","UDP"],"default":"TCP"}},"required":["name"]}}},\
        "required":["replicas"],"x-kubernetes-validations":[{"rule":"self.replicas <= self.maxReplicas"}]},"status":{\
        "type":"object","properties":{"conditions":{"type":"array","maxItems":64,"x-kubernetes-list-type":"map",\
        "x-kubernetes-list-map-keys":["type"],"items":{"type":"object","properties":{"type":{"type":"string"},\
        "status":{"type":"string"},"message":{"type":"string"}},"required":["type"]}}}}}}}}]}}
        """

    private static let routes = (0..<12).map {
        #"{"name":"route-\#($0)","host":"host-\#($0).example","port":\#(8000 + $0)}"#
    }.joined(separator: ",")
    private static let variables = (0..<6).map { #"{"name":"SETTING_\#($0)","value":"value-\#($0)"}"# }.joined(
        separator: ","
    )

    private var apiVersion: String {
        switch self {
        case .site: "bench.martlet.example/v1"
        case .deployment: "apps/v1"
        case .pod: "v1"
        }
    }

    func collection(in namespace: String) -> String {
        "/\(self == .pod ? "api" : "apis")/\(self.apiVersion)/namespaces/\(namespace)/\(self.rawValue)s"
    }

    /// Returns an object as JSON. Its revisions differ in one field.
    func object(_ name: String, revision: Int) -> [UInt8] {
        let labels = #"{"app":"\#(name)","tier":"web"}"#
        let (kind, spec): (String, String)
        switch self {
        case .site:
            kind = "Site"
            spec = #"{"replicas":3,"version":"\#(revision)","routes":[\#(Self.routes)]}"#
        case .pod:
            kind = "Pod"
            spec = Self.podSpec(revision: revision)
        case .deployment:
            let template = #"{"metadata":{"labels":\#(labels)},"spec":\#(Self.podSpec(revision: revision))}"#
            kind = "Deployment"
            spec = #"{"replicas":3,"selector":{"matchLabels":\#(labels)},"template":\#(template)}"#
        }
        let type = #""apiVersion":"\#(self.apiVersion)","kind":"\#(kind)""#
        return Array(#"{\#(type),"metadata":{"name":"\#(name)","labels":\#(labels)},"spec":\#(spec)}"#.utf8)
    }

    static func statusPatch(revision: Int) -> [UInt8] {
        Array(#"{"status":{"conditions":[{"type":"Ready","status":"True","message":"\#(revision)"}]}}"#.utf8)
    }

    private static func podSpec(revision: Int) -> String {
        """
        {"containers":[{"name":"main","image":"registry.example/web:\(revision)","ports":[{"name":"http",\
        "containerPort":8080}],"env":[\(Self.variables)],"resources":{"requests":{"cpu":"100m","memory":"64Mi"},\
        "limits":{"memory":"128Mi"}},"readinessProbe":{"httpGet":{"path":"/ready","port":"http"}},"volumeMounts":[{\
        "name":"settings","mountPath":"/etc/web"}]}],"volumes":[{"name":"settings","configMap":{"name":"web"}}]}
        """
    }
}
