internal import Core
internal import Documents
internal import KubernetesAPI

/// The setup of a kubeadm or k3s cluster, as its objects show it. It does no I/O.
struct FormerCluster {
    /// A flag without its dashes.
    struct Argument: Equatable {
        var name: String
        var value: String
    }

    /// The components of a control plane, each with its section in kubeadm's ClusterConfiguration.
    static let components = [
        (name: "kube-apiserver", section: "apiServer"), (name: "kube-controller-manager", section: "controllerManager"),
        (name: "kube-scheduler", section: "scheduler"),
    ]

    /// The Nodes by name, each with its pod CIDRs.
    private(set) var nodes: [String: [CIDR]] = [:]
    /// The names and the internal addresses of the Nodes.
    private(set) var nodeNames: Set<String> = []
    /// The CA bundle that pods trust.
    private(set) var caPEM: String?
    /// kubeadm's ClusterConfiguration.
    private(set) var kubeadm = JSONValue.null
    /// The DaemonSet that writes a CNI configuration, as `namespace/name`.
    private(set) var networkProvider: String?
    /// Such a DaemonSet in a namespace that may be a tenant's, which must not switch the pod network off.
    private(set) var doubtfulProvider: String?
    /// True if there is the DaemonSet `kube-proxy`.
    private(set) var hasKubeProxy = false
    /// True if there is the Service `kube-dns`.
    private(set) var hasDNS = false
    /// True if there is an IngressClass.
    private(set) var hasIngressClass = false
    /// The flags that nodes report in their mirror pods and annotations, by program and by node.
    private var reported: [String: [String: [Argument]]] = [:]
    /// The Nodes with the label of a control plane, which a node cannot give itself.
    private var controlPlanes: Set<String> = []
    /// The name of this machine's node, whose flags are preferred if there were several control planes.
    private let nodeName: String

    init(nodeName: String) { self.nodeName = nodeName }

    /// The flags of a k3s server, including those of its configuration file.
    var k3sArguments: [Argument] { self.reportedArguments(of: "k3s") ?? [] }

    /// Takes note of an object of any kind.
    mutating func add(_ object: Message) {
        switch object.schema {
        case CoreV1.Node.schema: self.add(CoreV1.Node(underlying: object))
        case CoreV1.Pod.schema: self.add(CoreV1.Pod(underlying: object))
        case CoreV1.ConfigMap.schema: self.add(CoreV1.ConfigMap(underlying: object))
        case AppsV1.DaemonSet.schema: self.add(AppsV1.DaemonSet(underlying: object))
        case NetworkingV1.IngressClass.schema: self.hasIngressClass = true
        case CoreV1.Service.schema:
            let metadata = CoreV1.Service(underlying: object).metadata
            if metadata.namespace == "kube-system", metadata.name == "kube-dns" { self.hasDNS = true }
        default: break
        }
    }

    /// The flags of a component of kubeadm's. Its mirror pod is preferred, since manifests are often edited by hand.
    func arguments(of component: String, section: String) -> [Argument] {
        if let mirrored = self.reportedArguments(of: component) { return mirrored }
        // They are a map in `v1beta3`, and a list in `v1beta4`.
        let extra = self.kubeadm[section]?["extraArgs"]
        let pairs = extra?.object?.members.map { Argument(name: $0.key, value: $0.value.string ?? $0.value.text) }
        return pairs
            ?? (extra?.array ?? []).map { Argument(name: $0["name"]?.string ?? "", value: $0["value"]?.string ?? "") }
    }

    /// Parses flags of the forms `--name=value`, `--name value` and `--name`. Other words are skipped.
    static func arguments(in words: [String]) -> [Argument] {
        var rest = words[...]
        var arguments = [Argument]()
        while let word = rest.popFirst() {
            guard word.hasPrefix("-") else { continue }
            let parts = word.drop { $0 == "-" }.split(separator: "=", maxSplits: 1, omittingEmptySubsequences: false)
            var argument = Argument(name: String(parts[0]), value: parts.count > 1 ? String(parts[1]) : "true")
            // The value of a flag such as `--kubelet-arg` may begin with dashes itself.
            if parts.count == 1, let next = rest.first, !next.hasPrefix("-") || argument.name.hasSuffix("-arg") {
                argument.value = rest.removeFirst()
            }
            arguments.append(argument)
        }
        return arguments
    }

    /// Any node can claim to run a program, and flags such as `--oidc-issuer-url` would make it an administrator. So
    /// only control planes count, if the cluster has marked any.
    private func reportedArguments(of program: String) -> [Argument]? {
        let trusted = self.reported[program]?.filter {
            self.controlPlanes.isEmpty || self.controlPlanes.contains($0.key)
        }
        return trusted?[self.nodeName] ?? trusted?.min { $0.key < $1.key }?.value
    }

    private mutating func add(_ node: CoreV1.Node) {
        self.nodes[node.metadata.name] = node.spec.podCIDRs.compactMap(CIDR.init(network:))
        let addresses = node.status.addresses.filter { $0.type == .internalIP }.map(\.address)
        self.nodeNames.formUnion([node.metadata.name] + addresses)
        if node.metadata.labels[NodeTrust.controlPlaneLabel] != nil {
            self.controlPlanes.insert(node.metadata.name)
        }
        guard let text = node.metadata.annotations["k3s.io/node-args"],
            let words = (try? JSONParser.parse(Array(text.utf8)))?.array?.compactMap(\.string), words.first == "server"
        else { return }
        self.reported["k3s", default: [:]][node.metadata.name] = Self.arguments(in: words)
    }

    private mutating func add(_ pod: CoreV1.Pod) {
        guard pod.isMirror, pod.metadata.namespace == "kube-system", let container = pod.spec.containers.first,
            Self.components.contains(where: { $0.name == container.name })
        else { return }
        let arguments = Self.arguments(in: container.command + container.args)
        self.reported[container.name, default: [:]][pod.spec.nodeName] = arguments
    }

    private mutating func add(_ map: CoreV1.ConfigMap) {
        guard map.metadata.namespace == "kube-system" else { return }
        if map.metadata.name == "kube-root-ca.crt" { self.caPEM = map.data["ca.crt"] }
        guard map.metadata.name == "kubeadm-config", let text = map.data["ClusterConfiguration"] else { return }
        self.kubeadm = (try? YAMLReader.value(Array(text.utf8))) ?? .null
    }

    /// The namespaces into which the CNI providers' own manifests install them.
    private static let providerNamespaces = ["kube-system", "kube-flannel", "calico-system", "cilium", "kube-ovn"]

    private mutating func add(_ set: AppsV1.DaemonSet) {
        let name = "\(set.metadata.namespace)/\(set.metadata.name)"
        if name == "kube-system/kube-proxy" { self.hasKubeProxy = true }
        let paths = set.spec.template.spec.volumes.compactMap { $0.volumeSource.hostPath?.path }
        guard paths.contains(where: { $0.hasPrefix("/etc/cni") }) else { return }
        if Self.providerNamespaces.contains(set.metadata.namespace) {
            self.networkProvider = self.networkProvider ?? name
        } else {
            self.doubtfulProvider = self.doubtfulProvider ?? name
        }
    }
}
