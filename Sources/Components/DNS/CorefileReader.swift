internal import Core

/// Parses a Corefile. A line that is not understood is skipped and reported; all other lines take effect.
struct CorefileReader {
    /// Plugins and options that ask for what this server does anyway, or that only concern CoreDNS's own pod.
    private static let needless: Set<String> = ["errors", "health", "ready", "loop", "reload"]
    private static let needlessInForward: Set<String> = [
        "max_concurrent", "prefer_udp", "expire", "max_fails", "health_check",
    ]

    private static let reverseZones = WireName(known: "arpa")

    /// The limit on routes and on server blocks, because every forwarded query searches them.
    private static let routesMax = 2000

    private(set) var corefile = Corefile()
    /// The lines that were skipped, each with its number and the reason.
    private(set) var problems: [String] = []

    init(_ text: String) throws(CorefileDirective.Malformed) {
        for server in try CorefileDirective.all(in: text) {
            let zones = self.zones(of: server)
            let count = max(self.corefile.routes.count, self.corefile.blocks.count)
            guard count + zones.count * server.block.count <= Self.routesMax else {
                self.passOver(server, "is beyond the limit of zones")
                continue
            }
            if !zones.isEmpty { self.read(server.block, zones: zones) }
        }
        // A Corefile that has only stub domains adds them to the default settings.
        if !self.corefile.blocks.contains(where: { $0.zone == WireName() }) {
            self.corefile.routes += Corefile.standard.routes
            self.corefile.blocks += Corefile.standard.blocks
        }
        self.corefile.blocks.sort { $0.zone.bytes.count > $1.zone.bytes.count }
        self.corefile.routes.sort { $0.zone.bytes.count > $1.zone.bytes.count }
    }

    private mutating func passOver(_ directive: CorefileDirective, _ reason: String = "is not supported") {
        self.problems.append("line \(directive.line): \(directive.words.joined(separator: " ").prefix(80)) \(reason)")
    }

    /// Reads `example.org:53 dns://example.net`.
    private mutating func zones(of server: CorefileDirective) -> [WireName] {
        server.words.flatMap { $0.split(separator: ",") }.compactMap { word in
            let parts = word.trimmingPrefix("dns://").split(separator: ":")
            guard !server.block.isEmpty, parts.count == 1 || parts.count == 2 && parts[1] == "53",
                !parts[0].contains("/"), !parts[0].contains("("), let zone = WireName(String(parts[0]))
            else {
                self.passOver(
                    CorefileDirective(line: server.line, words: [String(word)]),
                    "is ignored, since only zones at port 53 are served"
                )
                return nil
            }
            guard !self.corefile.blocks.contains(where: { $0.zone == zone }) else {
                self.passOver(CorefileDirective(line: server.line, words: [String(word)]), "has a server block already")
                return nil
            }
            return zone
        }
    }

    private mutating func read(_ plugins: [CorefileDirective], zones: [WireName]) {
        var routes: [Corefile.Route] = []
        var cache: Corefile.Cache? = nil
        var block = Corefile.ServerBlock()
        for plugin in plugins where !Self.needless.contains(plugin.name) {
            switch plugin.name {
            case "forward": routes += self.route(plugin).map { [$0] } ?? []
            case "cache": cache = self.cache(plugin)
            case "kubernetes": block.clusterDomains += self.readKubernetes(plugin, zones: zones)
            case "hosts": self.readHosts(plugin, into: &block.hosts)
            case "rewrite": block.rewrites += self.rewrite(plugin).map { [$0] } ?? []
            case "template": block.templates += self.template(plugin, zones: zones).map { [$0] } ?? []
            case "loadbalance" where ["", "round_robin"].contains(plugin.arguments.joined()) && plugin.block.isEmpty:
                block.shufflesAddresses = true
            case "prometheus": self.readPrometheus(plugin)
            default: self.passOver(plugin)
            }
        }
        for zone in zones {
            block.zone = zone
            self.corefile.blocks.append(block)
            for var route in routes {
                if zone.depth(below: route.zone) != nil { route.zone = zone }
                route.cache = cache
                if route.zone.depth(below: zone) != nil { self.corefile.routes.append(route) }
            }
            // If a zone has no usable server, its queries fail instead of leaking to other servers.
            if !routes.contains(where: { zone.depth(below: $0.zone) != nil }) {
                self.corefile.routes.append(Corefile.Route(zone: zone))
            }
        }
    }

    private mutating func route(_ plugin: CorefileDirective) -> Corefile.Route? {
        guard plugin.arguments.count >= 2, let zone = WireName(plugin.arguments[0]) else {
            self.passOver(plugin, "needs a zone and a server")
            return nil
        }
        var route = Corefile.Route(zone: zone)
        for word in plugin.arguments.dropFirst() {
            if word == "/etc/resolv.conf" {
                route.usesResolverFile = true
                route.isSequential = true
            } else if let server = UpstreamServer(String(word.trimmingPrefix("dns://"))) {
                route.servers.append(server)
            } else {
                self.passOver(
                    CorefileDirective(line: plugin.line, words: [word]),
                    "is ignored, since forward takes only /etc/resolv.conf and IP addresses without TLS"
                )
            }
        }
        for option in plugin.block where !Self.needlessInForward.contains(option.name) {
            switch (option.name, option.arguments) {
            case ("policy", ["sequential"]): route.isSequential = true
            case ("policy", ["random"]), ("policy", ["round_robin"]): route.isSequential = false
            case ("force_tcp", []): route.forcesTCP = true
            case ("except", let zones): route.exceptions += zones.compactMap { WireName($0) }
            default: self.passOver(option)
            }
        }
        return route
    }

    private mutating func cache(_ plugin: CorefileDirective) -> Corefile.Cache {
        var cache = Corefile.Cache()
        if let seconds = plugin.arguments.first.flatMap({ UInt32($0) }) {
            cache.success.secondsMax = seconds
            cache.denial.secondsMax = seconds
        }
        if plugin.arguments.contains(where: { UInt32($0) == nil }) { self.passOver(plugin, "holds for all zones") }
        for option in plugin.block {
            let kind = option.name == "disable" ? option.arguments.first : option.name
            let limits: WritableKeyPath<Corefile.Cache, Corefile.Cache.Limits> =
                kind == "success" ? \.success : \.denial
            let numbers = option.arguments.compactMap { UInt32($0) }
            if kind != "success", kind != "denial" {
                self.passOver(option)
            } else if option.name == "disable" {
                if option.arguments.count == 1 { cache[keyPath: limits].capacity = 0 }
                cache[keyPath: limits].exceptions += option.arguments.dropFirst().compactMap { WireName($0) }
            } else if numbers.count == option.arguments.count, (1...2).contains(numbers.count) {
                cache[keyPath: limits].capacity = Int(numbers[0])
                if numbers.count == 2 { cache[keyPath: limits].secondsMax = numbers[1] }
            } else {
                self.passOver(option)
            }
        }
        return cache
    }

    /// Returns the domains that the plugin serves.
    private mutating func readKubernetes(_ plugin: CorefileDirective, zones: [WireName]) -> [WireName] {
        func isReverse(_ word: String) -> Bool {
            CIDR(word) != nil || WireName(word)?.depth(below: Self.reverseZones) != nil
        }
        let named = plugin.arguments.filter { !isReverse($0) }.compactMap { WireName($0) }
        var domains = plugin.arguments.isEmpty ? zones.filter { !isReverse($0.text) } : named
        for option in plugin.block {
            // Addresses that the cluster does not know are always forwarded, and its own names never.
            if option.name == "fallthrough", !option.arguments.isEmpty, option.arguments.allSatisfy(isReverse) {
                continue
            }
            if let seconds = Self.timeToLive(option), seconds <= 3600 {
                self.corefile.kubernetes.timeToLiveSeconds = seconds
            } else if option.words == ["pods", "insecure"] || option.words == ["pods", "disabled"] {
                self.corefile.kubernetes.answersForPods = option.words[1] == "insecure"
            } else if option.name == "fallthrough" {
                // A further domain would hide the names that are meant to be forwarded.
                domains = []
                self.passOver(option, "is not supported, so the cluster's names are only in its own domain")
            } else {
                self.passOver(option)
            }
        }
        return domains.filter { $0 != WireName() }
    }

    private mutating func readHosts(_ plugin: CorefileDirective, into table: inout HostTable) {
        if !plugin.arguments.isEmpty { self.passOver(plugin, "names a file, which is not read") }
        for option in plugin.block where !["fallthrough", "reload"].contains(option.name) {
            let names = option.arguments.compactMap { WireName($0) }
            if let seconds = Self.timeToLive(option) {
                table.timeToLiveSeconds = seconds
            } else if option.name == "no_reverse" {
                table.answersForAddresses = false
            } else if let address = IPAddress(option.name), !names.isEmpty {
                table.add(address, names: names)
            } else {
                self.passOver(option, "is no address with names")
            }
        }
    }

    private mutating func rewrite(_ plugin: CorefileDirective) -> NameRewrite? {
        let words = plugin.arguments + plugin.block.flatMap(\.words)
        guard let rewrite = NameRewrite(plugin) else {
            self.passOver(plugin)
            return nil
        }
        if zip(words, words.dropFirst()).contains(where: { $0 == "answer" && $1 == "value" }) {
            self.passOver(plugin, "is followed without its answer value")
        }
        return rewrite
    }

    private mutating func template(_ plugin: CorefileDirective, zones: [WireName]) -> AnswerTemplate? {
        do {
            return try AnswerTemplate(plugin, zones: zones)
        } catch {
            self.passOver(error, "is not supported, so the template is left out")
            return nil
        }
    }

    private mutating func readPrometheus(_ plugin: CorefileDirective) {
        let text = plugin.arguments.first ?? "localhost"
        if text.hasPrefix(":"), let port = UInt16(text.dropFirst()), port > 0 {
            self.corefile.metrics = .init(port: Int(port))
        } else if let place = UpstreamServer(
            text.replacing("localhost", with: "127.0.0.1"),
            defaultPort: DNSConfiguration.metricsPort
        ) {
            self.corefile.metrics = .init(host: place.address, port: place.port)
        } else {
            self.passOver(plugin, "names no address and port")
        }
    }

    private static func timeToLive(_ option: CorefileDirective) -> UInt32? {
        option.name == "ttl" && option.words.count == 2 ? Int32(option.words[1]).flatMap { UInt32(exactly: $0) } : nil
    }
}
