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
    struct Blocker: Hashable {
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

    /// The blockers in the order in which they first occur, each with the objects that have it.
    var findings: [(blocker: Blocker, objects: [String])] {
        let all = self.objects.flatMap { object in self.blockers(of: object).map { ($0, object.title) } }
        let titles = Dictionary(grouping: all, by: \.0).mapValues { $0.map(\.1).distinct }
        var seen: Set<Blocker> = []
        return all.map(\.0).filter { seen.insert($0).inserted }.map { ($0, titles[$0] ?? []) }
    }

    /// The report for people, and whether anything needs a change or could not be read.
    package var report: (text: String, needsChanges: Bool) {
        let findings = self.findings
        var lines = findings.flatMap { blocker, titles in
            [blocker.what] + titles.map { "  \($0)" } + ["  Fix: \(blocker.remedy)", ""]
        }
        if !self.unread.isEmpty { lines += ["These files were not checked:"] + self.unread.map { "  \($0)" } + [""] }
        let count = Set(findings.flatMap(\.objects)).count
        lines.append("\(count) of \(self.objects.count) objects need attention.")
        if self.objects.contains(where: { ["HelmChart", "HelmRelease"].contains($0.kind) && $0.file != nil }) {
            lines.append("Charts were not rendered. To check their objects too, check the running cluster.")
        }
        return (lines.joined(separator: "\n"), count > 0 || !self.unread.isEmpty)
    }

    private func blockers(of object: Object) -> [Blocker] {
        self.blockers(ofKind: object) + self.blockers(ofPod: object.pod) + Self.blockers(ofPathsIn: object)
    }

    private func blockers(ofKind object: Object) -> [Blocker] {
        switch (object.group, object.kind) {
        case ("traefik.io", _), ("traefik.containo.us", _):
            guard !self.controllers.contains("traefik") else { return [] }
            let remedy = "install Traefik's chart, for which the built-in ingress steps aside, or write Ingresses"
            return [Blocker(what: "Traefik's own kinds need Traefik, which only k3s brings along.", remedy: remedy)]
        case ("helm.cattle.io", "HelmChartConfig") where !self.names.contains("HelmChart \(object.name)"):
            let what = "A HelmChartConfig has no effect without a HelmChart of its name, and k3s' own are not here."
            return [Blocker(what: what, remedy: "add that HelmChart, with the chart's repository")]
        case ("helm.cattle.io", "HelmChart"): return Self.blockers(ofChart: object)
        case ("upgrade.cattle.io", "Plan") where object.spec?["upgrade"]?.text.contains("k3s") == true:
            return [Blocker(what: "This plan upgrades k3s.", remedy: "remove it, and use `martlet upgrade`")]
        case ("networking.k8s.io", "Ingress"):
            return self.blockers(ofIngress: object) + Self.blockers(ofVersion: object)
        case ("", "Service") where object.spec?["externalIPs"]?.array?.isEmpty == false:
            let remedy = "use a LoadBalancer, or set --disable-admission-plugins DenyServiceExternalIPs"
            return [Blocker(what: "External IPs of Services are denied by default.", remedy: remedy)]
        case ("", "Service") where object.file != nil && object.spec?["clusterIP"]?.string?.hasPrefix("10.43.") == true:
            let remedy = "create the cluster with --service-cidr 10.43.0.0/16, as `martlet config translate` does"
            return [Blocker(what: "This ClusterIP is in k3s' range, and not in the default one.", remedy: remedy)]
        case ("", "ConfigMap") where !self.hasOwnDNS, ("apps", "Deployment") where !self.hasOwnDNS:
            return Self.blockers(toDNSIn: object)
        default: return Self.blockers(ofVersion: object)
        }
    }

    private static func blockers(toDNSIn object: Object) -> [Blocker] {
        let corefile = "the Corefile in the ConfigMap kube-system/coredns"
        switch (object.kind, object.namespace, object.name) {
        case ("ConfigMap", "kube-system", "coredns-custom"):
            return [Blocker(what: "Only k3s reads coredns-custom.", remedy: "put its lines into \(corefile)")]
        case ("Deployment", "kube-system", "coredns") where object.file != nil:
            return [Blocker(what: "There is no Deployment of CoreDNS to patch.", remedy: "edit \(corefile) instead")]
        case ("ConfigMap", _, _)
        where object.json["data"]?.object?.members.contains { Self.scrapesDNS($0.value) } == true:
            let remedy = "add `prometheus :9153` to \(corefile), and scrape the nodes"
            return [Blocker(what: "The Service kube-dns has no port for metrics.", remedy: remedy)]
        default: return Self.blockers(ofVersion: object)
        }
    }

    private static func scrapesDNS(_ file: JSONValue) -> Bool {
        guard let text = file.string, text.contains(":9153") else { return false }
        return ["", ".svc", ".svc.cluster.local"].contains { text.contains("kube-dns.kube-system\($0):9153") }
    }

    private static func blockers(ofVersion object: Object) -> [Blocker] {
        let registry = ResourceRegistry.builtIn
        let version = object.apiVersion.parts("/").last ?? ""
        let kind = GroupVersionKind(group: object.group, version: version, kind: object.kind)
        let isBuiltIn = object.group == "extensions" || registry.groups.contains { $0.group == object.group }
        // Other tools' files have `v1` too.
        guard isBuiltIn, !object.group.isEmpty, registry.resource(of: kind) == nil else { return [] }
        let what =
            "This version of Kubernetes does not serve \(object.kind) as \(object.apiVersion) by default."
        return [Blocker(what: what, remedy: "convert it to a version that `kubectl api-resources` lists")]
    }

    private static func blockers(ofChart chart: Object) -> [Blocker] {
        if chart.spec?["chart"]?.string?.contains("%{KUBERNETES_API}%") == true {
            let remedy = "name its repository in spec.repo, or put the archive into spec.chartContent"
            return [Blocker(what: "This chart is served by k3s itself, so it cannot be upgraded.", remedy: remedy)]
        }
        guard let namespace = chart.namespace, namespace != "kube-system" else { return [] }
        let what = "HelmCharts in the namespace \(namespace) are not installed by default."
        return [Blocker(what: what, remedy: "add \(namespace) to --helm-chart-namespaces")]
    }

    /// An Ingress for a controller that comes along is that controller's business.
    private func blockers(ofIngress ingress: Object) -> [Blocker] {
        let name = ingress.annotations["kubernetes.io/ingress.class"] ?? ingress.spec?["ingressClassName"]?.string
        let isForNginx = name?.contains("nginx") == true
        guard !self.controllers.contains(isForNginx ? "ingress-nginx" : "traefik") else { return [] }
        if let name, name != IngressNames.builtInClass, IngressNames.usualClasses[name] == nil {
            guard !self.names.contains("IngressClass \(name)") else { return [] }
            let remedy = "install its controller, or create it with the controller \(IngressNames.controller)"
            return [Blocker(what: "There is no IngressClass \(name).", remedy: remedy)]
        }
        let verdicts = AnnotationVerdict.all(for: ingress.annotations, namespace: ingress.namespace ?? "default")
        return verdicts.filter { $0.outcome == .refused }.map {
            let remedy = "change it, or install the controller that it was written for"
            return Blocker(what: "The built-in ingress refuses \($0.key): \($0.reason).", remedy: remedy)
        }
    }

    private func blockers(ofPod pod: JSONValue?) -> [Blocker] {
        var blockers: [Blocker] = []
        for name in pod?["securityContext"]?["sysctls"]?.array?.compactMap({ $0["name"]?.string }) ?? []
        where !Kubelet.Configuration.isSafe(sysctl: name) {
            let remedy = "add it to kubelet.allowedUnsafeSysctls on the nodes"
            blockers.append(Blocker(what: "The sysctl \(name) is not allowed by default.", remedy: remedy))
        }
        if let name = pod?["runtimeClassName"]?.string, !self.names.contains("RuntimeClass \(name)") {
            let remedy = "create it, with the handler \(name)"
            blockers.append(Blocker(what: "Only k3s creates the RuntimeClass \(name) by itself.", remedy: remedy))
        }
        for label in pod?["nodeSelector"]?.object?.members ?? []
        where Self.labels[label.key] == label.value.string ?? "" {
            let text = "\(label.key)=\(label.value.string ?? "")"
            let remedy = "run `kubectl label --overwrite node NAME \(text)`"
            blockers.append(Blocker(what: "Only k3s gives nodes the label \(text).", remedy: remedy))
        }
        return blockers
    }

    /// Looks at all of a `spec`, since a chart's values name such paths too.
    private static func blockers(ofPathsIn object: Object) -> [Blocker] {
        guard object.kind != "CustomResourceDefinition", let text = object.spec?.text else { return [] }
        return Self.paths.filter { text.contains($0.0) }.map { path, fact in
            Blocker(what: "Martlet has no \(path).", remedy: "change the path: \(fact)")
        }
    }
}
