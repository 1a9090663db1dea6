internal import Documents
internal import Lifecycle
internal import Linux
internal import NodeConfiguration
internal import NodeState
internal import Reporting
internal import Settings
internal import Supervision

/// A configuration file of kind (`kind.x-k8s.io/v1alpha4`), from which a `ClusterRequest` is made. It does not ignore a
/// field: one that cannot be honoured is refused.
struct KindConfiguration {
    private static let version = "kind.x-k8s.io/v1alpha4"

    private let path: String
    private let document: JSONValue
    private var result = ClusterRequest()
    private var problems: [String] = []

    /// Returns nil for a file that is not kind's.
    init?(path: String) {
        self.init(try? YAMLReader.documents(Files.read(path, upTo: 1 << 20)).first { $0 != .null }, path: path)
    }

    init?(_ document: JSONValue?, path: String) {
        guard let document, document["apiVersion"]?.string?.hasPrefix("kind.") == true else { return nil }
        self.path = path
        self.document = document
    }

    /// Throws `BootstrapError` with all fields that are refused.
    func request() throws -> ClusterRequest {
        var reader = self
        reader.readCluster()
        guard reader.problems.isEmpty else {
            let lines = reader.problems.map { "\n  - \($0)" }.joined()
            throw BootstrapError(.badOption, "\(self.path) has settings of kind that Martlet cannot honour:\(lines)")
        }
        return reader.result
    }

    private mutating func readCluster() {
        for (key, value) in self.fields(of: self.document, at: "the file") {
            switch key {
            case "apiVersion" where value.string == Self.version, "kind" where value == "Cluster": break
            case "apiVersion", "kind": self.refuse(key, "must be that of a Cluster of \(Self.version)")
            case "name": self.result.name = value.string ?? value.text
            case "nodes": self.readNodes(self.items(of: value, at: key))
            case "networking": self.readNetworking(value)
            case "featureGates": self.set("--feature-gates", to: self.pairs(of: value, at: key), from: key)
            case "runtimeConfig":
                self.set(
                    NodeSettings.descriptor(\.apiServer.$runtimeConfig).flag,
                    to: self.pairs(of: value, at: key),
                    from: key
                )
            case "containerdConfigPatches", "containerdConfigPatchesJSON6902":
                self.refuse(
                    key,
                    "remove it: the cluster has a local registry, and --registry-config-path names mirrors"
                )
            case "kubeadmConfigPatches", "kubeadmConfigPatchesJSON6902": self.refuse(key, Self.kubeadmRemedy)
            default: self.refuse(key, "is unknown")
            }
        }
    }

    private static let kubeadmRemedy =
        "only a node's node-labels are read: use --kubelet-arg, --kube-apiserver-arg or another flag of `martlet up`"

    // MARK: Nodes

    private mutating func readNodes(_ nodes: [JSONValue]) {
        let isWorker = nodes.map { $0["role"] == "worker" }
        let controlPlanes = isWorker.count { !$0 }
        guard controlPlanes > 0 || nodes.isEmpty else { return self.refuse("nodes", "has no control-plane") }
        if nodes.count > 1 {
            self.set("--nodes", to: "\(nodes.count)", from: "nodes")
            self.set("--control-planes", to: "\(controlPlanes)", from: "nodes")
        }
        // The control planes have the first numbers.
        let order = nodes.indices.filter { !isWorker[$0] } + nodes.indices.filter { isWorker[$0] }
        for (position, index) in order.enumerated() {
            self.readNode(nodes[index], named: LocalNode.name(position + 1), at: "nodes[\(index)]")
        }
    }

    private mutating func readNode(_ node: JSONValue, named name: String, at place: String) {
        for (key, value) in self.fields(of: node, at: place) {
            let field = "\(place).\(key)"
            switch key {
            case "role" where value == "worker" || value == "control-plane": break
            case "role": self.refuse(field, "is neither control-plane nor worker")
            case "image": self.refuse(field, "remove it: all nodes run this program, which is \(ProgramVersion.text)")
            case "labels":
                for (label, text) in self.fields(of: value, at: field) {
                    self.result.labels[name, default: [:]][label] = text.string ?? text.text
                }
            case "extraMounts": self.readEach(of: value, at: field) { $0.readMount($1, at: $2) }
            case "extraPortMappings": self.readEach(of: value, at: field) { $0.readPort($1, at: $2) }
            case "kubeadmConfigPatches": self.readEach(of: value, at: field) { $0.readPatch($1, of: name, at: $2) }
            case "kubeadmConfigPatchesJSON6902": self.refuse(field, Self.kubeadmRemedy)
            default: self.refuse(field, "is unknown")
            }
        }
    }

    private mutating func readMount(_ mount: JSONValue, at place: String) {
        for (key, value) in self.fields(of: mount, at: place) {
            switch key {
            case "hostPath", "containerPath": break
            case "readOnly" where value.bool != nil: break
            // The host's new mounts reach the nodes, and none of theirs reaches the host.
            case "selinuxRelabel" where value == false,
                "propagation" where value == "None" || value == "HostToContainer":
                break
            default: self.refuse("\(place).\(key)", "cannot be \(value.text)")
            }
        }
        do {
            try self.result.mount(
                mount["hostPath"]?.string ?? "",
                at: mount["containerPath"]?.string ?? "",
                isReadOnly: mount["readOnly"] == true
            )
        } catch {
            self.refuse(place, "\(error)")
        }
    }

    private mutating func readPort(_ mapping: JSONValue, at place: String) {
        for (key, value) in self.fields(of: mapping, at: place) {
            switch key {
            case "containerPort", "hostPort", "listenAddress": break
            case "protocol" where value.string?.lowercased() == "tcp": break
            case "protocol": self.refuse("\(place).\(key)", "only TCP ports can be published")
            default: self.refuse("\(place).\(key)", "is unknown")
            }
        }
        guard let port = mapping["hostPort"]?.integer, port > 0, let nodePort = mapping["containerPort"]?.integer else {
            return self.refuse(place, "needs the numbers of a hostPort and a containerPort")
        }
        let address = mapping["listenAddress"]?.string ?? "0.0.0.0"
        self.set("--publish", to: "\(address.asURLHost):\(port):\(nodePort)", from: place)
    }

    /// Reads the one patch that most files have, which gives a node the label of an ingress controller.
    private mutating func readPatch(_ text: JSONValue, of node: String, at place: String) {
        var patch = (try? YAMLReader.value(Array((text.string ?? "").utf8)))?.object ?? JSONObject()
        let labels = patch["nodeRegistration"]?["kubeletExtraArgs"]?["node-labels"]
        patch["kind"] = nil
        patch["apiVersion"] = nil
        let onlyLabels: JSONValue = ["nodeRegistration": ["kubeletExtraArgs": ["node-labels": labels ?? .null]]]
        guard let labels = labels?.string, .object(patch) == onlyLabels else {
            return self.refuse(place, Self.kubeadmRemedy)
        }
        for (key, value) in labels.parts(",").map({ $0.cut(at: "=") }) {
            self.result.labels[node, default: [:]][key] = value ?? ""
        }
    }

    // MARK: The network

    private mutating func readNetworking(_ networking: JSONValue) {
        for (key, value) in self.fields(of: networking, at: "networking") {
            let field = "networking.\(key)"
            switch key {
            case "podSubnet": self.set("--pod-cidr", to: value.string ?? value.text, from: field)
            case "serviceSubnet": self.set("--service-cidr", to: value.string ?? value.text, from: field)
            case "disableDefaultCNI" where value == true: self.set("--network-backend", to: "none", from: field)
            case "kubeProxyMode" where value == "none": self.set("--skip-phases", to: "addon/kube-proxy", from: field)
            // The service proxy has one mode, which does what these do.
            case "kubeProxyMode" where value == "iptables" || value == "nftables": break
            case "disableDefaultCNI" where value == false, "ipFamily" where value == "ipv4": break
            case "apiServerAddress" where value == "127.0.0.1" || networking["apiServerPort"]?.integer ?? 0 > 0: break
            case "apiServerAddress": self.refuse(field, "needs an apiServerPort")
            case "apiServerPort" where value == 0: break
            case "apiServerPort":
                let address = networking["apiServerAddress"]?.string ?? PublishedPort.loopback
                let nodePort = NodeSettings.defaults.apiServer.port
                self.set("--publish", to: "\(address.asURLHost):\(value.text):\(nodePort)", from: field)
            default: self.refuse(field, "cannot be \(value.text)")
            }
        }
    }

    // MARK: Reading values

    private mutating func refuse(_ field: String, _ reason: String) { self.problems.append("\(field): \(reason)") }

    private mutating func set(_ flag: String, to text: String, from field: String) {
        do {
            try self.result.settings.add(flag: flag, text: text)
        } catch {
            self.refuse(field, "\(error.reason)")
        }
    }

    /// Returns the members of a mapping that are not null.
    private mutating func fields(of value: JSONValue, at place: String) -> [(key: String, value: JSONValue)] {
        if value.object == nil { self.refuse(place, "is not a mapping") }
        return (value.object?.members ?? []).filter { $0.value != .null }.map { ($0.key, $0.value) }
    }

    private mutating func items(of value: JSONValue, at place: String) -> [JSONValue] {
        if value.array == nil { self.refuse(place, "is not a list") }
        return value.array ?? []
    }

    private mutating func readEach(
        of list: JSONValue,
        at place: String,
        _ read: (inout Self, JSONValue, String) -> Void
    ) {
        for (index, item) in self.items(of: list, at: place).enumerated() { read(&self, item, "\(place)[\(index)]") }
    }

    /// Returns a mapping in the form of a flag: `a=1,b=2`.
    private mutating func pairs(of value: JSONValue, at place: String) -> String {
        self.fields(of: value, at: place).map { "\($0.key)=\($0.value.string ?? $0.value.text)" }.joined(separator: ",")
    }
}
