internal import KubernetesAPI

/// Decides how a pod resolves names. Pure.
struct ResolverConfiguration: Hashable, Sendable {
    var servers: [String] = []
    var searches: [String] = []
    var options: [String] = []

    /// Reads a resolv.conf(5).
    init(parsing text: String) {
        for line in text.split(whereSeparator: \.isNewline) {
            let words = line.split(whereSeparator: \.isWhitespace).map(String.init)
            guard let keyword = words.first, !keyword.hasPrefix("#"), !keyword.hasPrefix(";") else { continue }
            switch keyword {
            case "nameserver": self.servers += words.dropFirst().prefix(1)
            // systemd-resolved writes a lone `.`. It is dropped, because musl would then search nothing else.
            case "search": self.searches = words.dropFirst().filter { $0 != "." }.map(Self.withoutDot)
            case "options": self.options += words.dropFirst()
            default: break
            }
        }
    }

    private init() {}

    private static func withoutDot(_ name: String) -> String { name.hasSuffix(".") ? String(name.dropLast()) : name }

    /// A pod's resolver configuration, from its `dnsPolicy`, its `dnsConfig`, the cluster DNS servers and the host's
    /// configuration.
    static func make(
        for pod: CoreV1.Pod,
        clusterDNS: [String],
        clusterDomain: String,
        host: ResolverConfiguration
    ) -> ResolverConfiguration {
        let spec = pod.spec
        var result = ResolverConfiguration()
        let isClusterFirst: Bool
        switch spec.dnsPolicy {
        case .noneValue, .default: isClusterFirst = false
        case .clusterFirstWithHostNet: isClusterFirst = true
        default: isClusterFirst = !spec.hostNetwork
        }
        if isClusterFirst, !clusterDNS.isEmpty {
            let namespace = pod.metadata.namespace
            let own = ["\(namespace).svc.\(clusterDomain)", "svc.\(clusterDomain)", clusterDomain]
            result.servers = clusterDNS
            result.searches = own + host.searches.filter { !own.contains($0) }
            result.options = ["ndots:5"]
        } else if spec.dnsPolicy != .noneValue {
            result = host
        }
        if let wishes = spec.dnsConfig { result.add(wishes) }
        // The resolver's own limits: three servers, 32 domains.
        result.servers = Array(result.servers.prefix(3))
        result.searches = Array(result.searches.prefix(32))
        return result
    }

    private mutating func add(_ wishes: CoreV1.PodDNSConfig) {
        self.servers = (self.servers + wishes.nameservers).uniqued()
        self.searches = (self.searches + wishes.searches).uniqued()
        // If an option's name is repeated, the last one wins and keeps its position.
        var names: Set<String> = []
        let wished = wishes.options.reversed().filter { names.insert($0.name).inserted }.reversed()
        self.options.removeAll { option in
            names.contains(String(decoding: option.utf8.prefix { $0 != UInt8(ascii: ":") }, as: UTF8.self))
        }
        for option in wished {
            self.options.append(option.value.map { $0.isEmpty ? option.name : "\(option.name):\($0)" } ?? option.name)
        }
    }

    /// The configuration in CRI form.
    var cri: CRI.DNSConfig {
        CRI.DNSConfig {
            $0.servers = self.servers
            $0.searches = self.searches
            $0.options = self.options
        }
    }
}

extension [String] {
    /// The elements in order, without repetitions.
    fileprivate func uniqued() -> [String] {
        var seen: Set<String> = []
        return self.filter { seen.insert($0).inserted }
    }
}
