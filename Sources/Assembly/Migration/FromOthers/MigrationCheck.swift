internal import Core
internal import Documents
internal import Ingress
internal import Kubelet
internal import KubernetesAPI

/// Finds the objects of another cluster that would not work on Martlet as they are (`martlet migrate --check`). Pure.
package struct MigrationCheck {
    /// An object, as it is written or stored.
    struct Object {
        let json: JSONValue
        /// The file that has it; nil for one of a cluster.
        let file: String?

        var kind: String { self.json["kind"]?.string ?? "" }
        var name: String { self.json["metadata"]?["name"]?.string ?? "" }
        var namespace: String? { self.json["metadata"]?["namespace"]?.string }
        var apiVersion: String { self.json["apiVersion"]?.string ?? "" }
        var group: String { self.apiVersion.contains("/") ? self.apiVersion.cut(at: "/").head : "" }
        var spec: JSONValue? { self.json["spec"] }
        var annotations: [String: String] {
            let members = self.json["metadata"]?["annotations"]?.object?.members ?? []
            return Dictionary(members.map { ($0.key, $0.value.string ?? $0.value.text) }) { $1 }
        }

        /// The `spec` of its pods.
        var pod: JSONValue? {
            let template = (self.spec?["jobTemplate"]?["spec"] ?? self.spec)?["template"]
            return self.kind == "Pod" ? self.spec : template?["spec"]
        }

        var title: String {
            let key = [self.namespace, self.name].compactMap(\.self).joined(separator: "/")
            return "\(self.kind) \(key)" + (self.file.map { " (\($0))" } ?? "")
        }
    }

    /// Something that would not work, and what to do about it.
    struct Obstacle: Hashable {
        var what: String
        var remedy: String
    }

    /// The paths that only k3s has, each with Martlet's.
    private static let paths = [
        ("/run/k3s/containerd", "its CRI socket is /run/martlet/runtime.sock, and it has no containerd"),
        ("/var/lib/rancher/k3s/agent/etc/cni", "CNI configurations are in /etc/cni/net.d"),
        ("/var/lib/rancher/k3s/data", "CNI plugins are in /opt/cni/bin"),
        ("/var/lib/rancher/k3s/agent/containerd", "it has no containerd"),
        ("/etc/rancher/k3s", "its kubeconfig is /etc/martlet/admin.kubeconfig"),
    ]
    /// The labels that k3s gives its nodes with these values.
    private static let labels = [
        "node-role.kubernetes.io/control-plane": "true", "node-role.kubernetes.io/master": "true",
        "node-role.kubernetes.io/etcd": "true", "node.kubernetes.io/instance-type": "k3s",
    ]

    private let objects: [Object]
    /// The files that could not be checked, each with the reason.
    private let unread: [String]
    /// The ingress controllers that the objects install, in lower case.
    private let controllers: Set<String>
    /// The objects as `Kind name`.
    private let names: Set<String>
    /// True if the files have a Service for a DNS server of their own, for which the built-in one steps aside.
    private let hasOwnDNS: Bool

    init(_ objects: [Object], unread: [String] = []) {
        self.objects = objects
        self.unread = unread
        self.names = Set(objects.map { "\($0.kind) \($0.name)" })
        self.hasOwnDNS = objects.contains { $0.kind == "Service" && $0.name == "kube-dns" && $0.file != nil }
        let programs = objects.flatMap { object -> [String] in
            let charts = [
                object.spec?["chart"], object.spec?["chart"]?["spec"]?["chart"], object.spec?["chartRef"]?["name"],
            ]
            let images = object.pod?["containers"]?.array?.map { $0["image"] } ?? []
            return (charts + images + [object.spec?["source"]?["chart"]]).compactMap { $0?.string }
        }
        // Other programs of their makers, such as traefik/whoami, are none.
        let names = programs.compactMap {
            $0.replacing("ingress-nginx/controller", with: "ingress-nginx").parts("/").last
        }
        self.controllers = Set(names.map { $0.cut(at: ":").head }).intersection(["traefik", "ingress-nginx"])
    }

    /// The obstacles in the order in which they first occur, each with the objects that have it.
    var findings: [(obstacle: Obstacle, objects: [String])] {
        let all = self.objects.flatMap { object in self.obstacles(of: object).map { ($0, object.title) } }
        let titles = Dictionary(grouping: all, by: \.0).mapValues { $0.map(\.1).distinct }
        var seen: Set<Obstacle> = []
        return all.map(\.0).filter { seen.insert($0).inserted }.map { ($0, titles[$0] ?? []) }
    }

    /// The report for people, and whether anything needs a change or could not be read.
    package var report: (text: String, needsChanges: Bool) {
        let findings = self.findings
        var lines = findings.flatMap { obstacle, titles in
            [obstacle.what] + titles.map { "  \($0)" } + ["  Fix: \(obstacle.remedy)", ""]
        }
        if !self.unread.isEmpty { lines += ["These files were not checked:"] + self.unread.map { "  \($0)" } + [""] }
        let count = Set(findings.flatMap(\.objects)).count
        lines.append("\(count) of \(self.objects.count) objects need attention.")
        if self.objects.contains(where: { ["HelmChart", "HelmRelease"].contains($0.kind) && $0.file != nil }) {
            lines.append("Charts were not rendered. To check their objects too, check the running cluster.")
        }
        return (lines.joined(separator: "\n"), count > 0 || !self.unread.isEmpty)
    }

    private func obstacles(of object: Object) -> [Obstacle] {
        self.obstacles(ofKind: object) + self.obstacles(ofPod: object.pod) + Self.obstacles(ofPathsIn: object)
    }

    private func obstacles(ofKind object: Object) -> [Obstacle] {
        switch (object.group, object.kind) {
        case ("traefik.io", _), ("traefik.containo.us", _):
            guard !self.controllers.contains("traefik") else { return [] }
            let remedy = "install Traefik's chart, for which the built-in ingress steps aside, or write Ingresses"
            return [Obstacle(what: "Traefik's own kinds need Traefik, which only k3s brings along.", remedy: remedy)]
        case ("helm.cattle.io", "HelmChartConfig") where !self.names.contains("HelmChart \(object.name)"):
            let what = "A HelmChartConfig has no effect without a HelmChart of its name, and k3s' own are not here."
            return [Obstacle(what: what, remedy: "add that HelmChart, with the chart's repository")]
        case ("helm.cattle.io", "HelmChart"): return Self.obstacles(ofChart: object)
        case ("upgrade.cattle.io", "Plan") where object.spec?["upgrade"]?.text.contains("k3s") == true:
            return [Obstacle(what: "This plan upgrades k3s.", remedy: "remove it, and use `martlet upgrade`")]
        case ("networking.k8s.io", "Ingress"):
            return self.obstacles(ofIngress: object) + Self.obstacles(ofVersion: object)
        case ("", "Service") where object.spec?["externalIPs"]?.array?.isEmpty == false:
            let remedy = "use a LoadBalancer, or set --disable-admission-plugins DenyServiceExternalIPs"
            return [Obstacle(what: "External IPs of Services are denied by default.", remedy: remedy)]
        case ("", "Service") where object.file != nil && object.spec?["clusterIP"]?.string?.hasPrefix("10.43.") == true:
            let remedy = "create the cluster with --service-cidr 10.43.0.0/16, as `martlet config translate` does"
            return [Obstacle(what: "This ClusterIP is in k3s' range, and not in the default one.", remedy: remedy)]
        case ("", "ConfigMap") where !self.hasOwnDNS, ("apps", "Deployment") where !self.hasOwnDNS:
            return Self.obstacles(toDNSIn: object)
        default: return Self.obstacles(ofVersion: object)
        }
    }

    private static func obstacles(toDNSIn object: Object) -> [Obstacle] {
        let corefile = "the Corefile in the ConfigMap kube-system/coredns"
        switch (object.kind, object.namespace, object.name) {
        case ("ConfigMap", "kube-system", "coredns-custom"):
            return [Obstacle(what: "Only k3s reads coredns-custom.", remedy: "put its lines into \(corefile)")]
        case ("Deployment", "kube-system", "coredns") where object.file != nil:
            return [Obstacle(what: "There is no Deployment of CoreDNS to patch.", remedy: "edit \(corefile) instead")]
        case ("ConfigMap", _, _)
        where object.json["data"]?.object?.members.contains { Self.scrapesDNS($0.value) } == true:
            let remedy = "add `prometheus :9153` to \(corefile), and scrape the nodes"
            return [Obstacle(what: "The Service kube-dns has no port for metrics.", remedy: remedy)]
        default: return Self.obstacles(ofVersion: object)
        }
    }

    private static func scrapesDNS(_ file: JSONValue) -> Bool {
        guard let text = file.string, text.contains(":9153") else { return false }
        return ["", ".svc", ".svc.cluster.local"].contains { text.contains("kube-dns.kube-system\($0):9153") }
    }

    private static func obstacles(ofVersion object: Object) -> [Obstacle] {
        let registry = ResourceRegistry.builtIn
        let version = object.apiVersion.parts("/").last ?? ""
        let kind = GroupVersionKind(group: object.group, version: version, kind: object.kind)
        let isBuiltIn = object.group == "extensions" || registry.groups.contains { $0.group == object.group }
        // Other tools' files have `v1` too.
        guard isBuiltIn, !object.group.isEmpty, registry.resource(of: kind) == nil else { return [] }
        let what =
            "This version of Kubernetes does not serve \(object.kind) as \(object.apiVersion) by default."
        return [Obstacle(what: what, remedy: "convert it to a version that `kubectl api-resources` lists")]
    }

    private static func obstacles(ofChart chart: Object) -> [Obstacle] {
        if chart.spec?["chart"]?.string?.contains("%{KUBERNETES_API}%") == true {
            let remedy = "name its repository in spec.repo, or put the archive into spec.chartContent"
            return [Obstacle(what: "This chart is served by k3s itself, so it cannot be upgraded.", remedy: remedy)]
        }
        guard let namespace = chart.namespace, namespace != "kube-system" else { return [] }
        let what = "HelmCharts in the namespace \(namespace) are not installed by default."
        return [Obstacle(what: what, remedy: "add \(namespace) to --helm-chart-namespaces")]
    }

    /// An Ingress for a controller that comes along is that controller's business.
    private func obstacles(ofIngress ingress: Object) -> [Obstacle] {
        let name = ingress.annotations["kubernetes.io/ingress.class"] ?? ingress.spec?["ingressClassName"]?.string
        let isForNginx = name?.contains("nginx") == true
        guard !self.controllers.contains(isForNginx ? "ingress-nginx" : "traefik") else { return [] }
        if let name, name != IngressNames.builtInClass, IngressNames.usualClasses[name] == nil {
            guard !self.names.contains("IngressClass \(name)") else { return [] }
            let remedy = "install its controller, or create it with the controller \(IngressNames.controller)"
            return [Obstacle(what: "There is no IngressClass \(name).", remedy: remedy)]
        }
        let verdicts = AnnotationVerdict.all(for: ingress.annotations, namespace: ingress.namespace ?? "default")
        return verdicts.filter { $0.outcome == .refused }.map {
            let remedy = "change it, or install the controller that it was written for"
            return Obstacle(what: "The built-in ingress refuses \($0.key): \($0.reason).", remedy: remedy)
        }
    }

    private func obstacles(ofPod pod: JSONValue?) -> [Obstacle] {
        var obstacles: [Obstacle] = []
        for name in pod?["securityContext"]?["sysctls"]?.array?.compactMap({ $0["name"]?.string }) ?? []
        where !Kubelet.Configuration.isSafe(sysctl: name) {
            let remedy = "add it to kubelet.allowedUnsafeSysctls on the nodes"
            obstacles.append(Obstacle(what: "The sysctl \(name) is not allowed by default.", remedy: remedy))
        }
        if let name = pod?["runtimeClassName"]?.string, !self.names.contains("RuntimeClass \(name)") {
            let remedy = "create it, with the handler \(name)"
            obstacles.append(Obstacle(what: "Only k3s creates the RuntimeClass \(name) by itself.", remedy: remedy))
        }
        for label in pod?["nodeSelector"]?.object?.members ?? []
        where Self.labels[label.key] == label.value.string ?? "" {
            let text = "\(label.key)=\(label.value.string ?? "")"
            let remedy = "run `kubectl label --overwrite node NAME \(text)`"
            obstacles.append(Obstacle(what: "Only k3s gives nodes the label \(text).", remedy: remedy))
        }
        return obstacles
    }

    /// Looks at all of a `spec`, since a chart's values name such paths too.
    private static func obstacles(ofPathsIn object: Object) -> [Obstacle] {
        guard object.kind != "CustomResourceDefinition", let text = object.spec?.text else { return [] }
        return Self.paths.filter { text.contains($0.0) }.map { path, fact in
            Obstacle(what: "Martlet has no \(path).", remedy: "change the path: \(fact)")
        }
    }
}
