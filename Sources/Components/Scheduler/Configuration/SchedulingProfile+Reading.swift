internal import KubernetesAPI
internal import Wire

extension SchedulingProfile {
    /// Plugins with their weights; 0 means the plugin's default weight, or that it has none.
    private typealias PluginList = [(plugin: SchedulerPlugin, weight: Int)]

    private static let extensionPoints = [
        "multiPoint", "preEnqueue", "queueSort", "preFilter", "filter", "postFilter", "preScore", "score", "reserve",
        "permit", "preBind", "bind", "postBind", "placementGenerate", "placementScore", "podGroupPostFilter",
    ]

    /// Reads an element of `profiles`.
    mutating func read(_ field: ConfigurationField) throws(ConfigurationError) {
        try field.allow(["schedulerName", "percentageOfNodesToScore", "plugins", "pluginConfig"])
        self.percentageOfNodesToScore =
            try field["percentageOfNodesToScore"].integer(in: 0...100) ?? self.percentageOfNodesToScore
        try self.readPlugins(field["plugins"])
        var configured: Set<SchedulerPlugin> = []
        for entry in try field["pluginConfig"].elements() {
            try entry.allow(["name", "args"])
            let plugin = try Self.plugin(entry["name"])
            guard configured.insert(plugin).inserted else { throw entry["name"].invalid("is configured twice") }
            try self.readArguments(entry["args"], of: plugin)
        }
    }

    // MARK: Plugins

    /// Reads `plugins`. Filters and scores prepare themselves, so `preFilter`, `preScore` and the like follow from
    /// them.
    private mutating func readPlugins(_ field: ConfigurationField) throws(ConfigurationError) {
        try field.allow(Self.extensionPoints)
        let defaults = SchedulerPlugin.allCases.map { ($0, $0.score?.weight ?? 0) }
        let all = try Self.list(field["multiPoint"], over: defaults)
        var points: [String: PluginList] = [:]
        for name in Self.extensionPoints { points[name] = try Self.list(field[name], over: all) }
        func has(_ plugin: SchedulerPlugin, at point: String) -> Bool {
            points[point]?.contains { $0.plugin == plugin } ?? false
        }
        guard has(.prioritySort, at: "queueSort"), has(.defaultBinder, at: "bind") else {
            throw field.error("PrioritySort and DefaultBinder cannot be disabled")
        }
        self.obeysGates = has(.schedulingGates, at: "preEnqueue")
        self.preempts = has(.defaultPreemption, at: "postFilter")
        self.releasesClaims = has(.dynamicResources, at: "postFilter")
        self.filters = (points["filter"] ?? []).map(\.plugin).filter { $0.filter != nil }
        self.scores = (points["score"] ?? []).filter { $0.plugin.score != nil }.map { ($0.plugin, max(1, $0.weight)) }
    }

    /// The plugins of an extension point: those it enables, then the inherited ones that it does not disable.
    private static func list(_ field: ConfigurationField, over inherited: PluginList) throws(ConfigurationError)
        -> PluginList
    {
        try field.allow(["enabled", "disabled"])
        var list = inherited
        for entry in try field["disabled"].elements() {
            // Plugins that this version does not have are disabled already.
            let name = try entry["name"].name()
            list.removeAll { name == "*" || $0.plugin.rawValue == name }
        }
        for entry in try field["enabled"].elements() {
            try entry.allow(["name", "weight"])
            let enabled = (try Self.plugin(entry["name"]), try entry["weight"].integer(in: 0...Int(Int32.max)) ?? 0)
            if let place = list.firstIndex(where: { $0.plugin == enabled.0 }) {
                list[place] = enabled
            } else {
                list.append(enabled)
            }
        }
        return list
    }

    private static func plugin(_ field: ConfigurationField) throws(ConfigurationError) -> SchedulerPlugin {
        guard let plugin = SchedulerPlugin(rawValue: try field.name()) else {
            let known = SchedulerPlugin.allCases.map(\.rawValue).joined(separator: ", ")
            throw field.invalid("no such plugin; there are \(known)")
        }
        return plugin
    }

    // MARK: Arguments

    private mutating func readArguments(_ field: ConfigurationField, of plugin: SchedulerPlugin)
        throws(ConfigurationError)
    {
        func allow(_ names: String...) throws(ConfigurationError) { try field.allow(["apiVersion", "kind"] + names) }
        switch plugin {
        case .nodeAffinity:
            try allow("addedAffinity")
            self.addedAffinity = try field["addedAffinity"].message()
        case .nodeResourcesFit:
            try allow("ignoredResources", "ignoredResourceGroups", "scoringStrategy")
            self.ignoredResources.formUnion(try field["ignoredResources"].strings())
            self.ignoredResourceGroups = Set(try field["ignoredResourceGroups"].strings())
            try self.readStrategy(field["scoringStrategy"])
        case .balancedAllocation:
            try allow("resources")
            self.balancedResources = try Self.resources(field["resources"])?.map(\.name) ?? self.balancedResources
        case .volumeBinding:
            try allow("bindTimeoutSeconds", "shape")
            if try !field["shape"].elements().isEmpty { self.storageShape = try Self.shape(field["shape"]) }
            self.bindTimeout = .seconds(try field["bindTimeoutSeconds"].integer(in: 0...Int(Int32.max)) ?? 600)
        case .dynamicResources:
            try allow("filterTimeout", "bindingTimeout")
            self.deviceBindingTimeout = try field["bindingTimeout"].duration() ?? self.deviceBindingTimeout
            guard self.deviceBindingTimeout >= .seconds(1) else {
                throw field["bindingTimeout"].invalid("must be at least 1 second")
            }
            if let timeout = try field["filterTimeout"].duration() {
                guard timeout >= .zero else { throw field["filterTimeout"].invalid("must be zero or positive") }
                self.deviceSearchTimeout = timeout
            }
        case .podTopologySpread:
            try allow("defaultingType", "defaultConstraints")
            try self.readSpread(field)
        case .interPodAffinity:
            try allow("hardPodAffinityWeight", "ignorePreferredTermsOfExistingPods")
            self.hardAffinityWeight = try field["hardPodAffinityWeight"].integer(in: 0...100) ?? 1
            self.ignoresPreferredTermsOfExistingPods = try field["ignorePreferredTermsOfExistingPods"].bool() ?? false
        case .defaultPreemption:
            try allow("minCandidateNodesPercentage", "minCandidateNodesAbsolute")
            self.candidateNodesPercentage = try field["minCandidateNodesPercentage"].integer(in: 0...100) ?? 10
            self.candidateNodesMin = try field["minCandidateNodesAbsolute"].integer(in: 0...Int(Int32.max)) ?? 100
        default: try allow()
        }
    }

    private mutating func readStrategy(_ field: ConfigurationField) throws(ConfigurationError) {
        try field.allow(["type", "resources", "requestedToCapacityRatio"])
        self.fitResources = try Self.resources(field["resources"]) ?? self.fitResources
        switch try field["type"].string() ?? "LeastAllocated" {
        case "LeastAllocated": self.fitStrategy = .leastAllocated
        case "MostAllocated": self.fitStrategy = .mostAllocated
        case "RequestedToCapacityRatio":
            self.fitStrategy = .requestedToCapacityRatio(try Self.shape(field["requestedToCapacityRatio"]["shape"]))
        default: throw field["type"].invalid("must be LeastAllocated, MostAllocated or RequestedToCapacityRatio")
        }
    }

    /// Reads a `shape`, and returns the linearly interpolated score for each utilization from 0 to 100.
    private static func shape(_ field: ConfigurationField) throws(ConfigurationError) -> [Int] {
        var points: [(utilization: Int, score: Int)] = []
        for point in try field.elements() {
            try point.allow(["utilization", "score"])
            let utilization = try point["utilization"].integer(in: 0...100) ?? 0
            guard utilization > points.last?.utilization ?? -1 else {
                throw point["utilization"].invalid("utilization values must be sorted in increasing order")
            }
            points.append((utilization, 10 * (try point["score"].integer(in: 0...10) ?? 0)))
        }
        guard let last = points.last else { throw field.invalid("at least one point must be specified") }
        return (0...100).map { utilization in
            guard let place = points.firstIndex(where: { utilization <= $0.utilization }) else { return last.score }
            guard place > 0 else { return points[0].score }
            let left = points[place - 1]
            let right = points[place]
            let rise = (right.score - left.score) * (utilization - left.utilization)
            return left.score + rise / (right.utilization - left.utilization)
        }
    }

    private static func resources(_ field: ConfigurationField) throws(ConfigurationError) -> [(
        name: String, weight: Int
    )]? {
        let resources = try field.elements().map { entry throws(ConfigurationError) in
            try entry.allow(["name", "weight"])
            return (name: try entry["name"].name(), weight: max(1, try entry["weight"].integer(in: 0...100) ?? 1))
        }
        return resources.isEmpty ? nil : resources
    }

    private mutating func readSpread(_ field: ConfigurationField) throws(ConfigurationError) {
        let type = field["defaultingType"]
        let list = try field["defaultConstraints"].elements()
        guard try type.string() == "List" else {
            guard try type.string() ?? "System" == "System", list.isEmpty else {
                throw type.invalid("must be List, or System without defaultConstraints")
            }
            return
        }
        self.hasSystemSpread = false
        self.defaultConstraints = try list.map { entry throws(ConfigurationError) in
            try entry.allow([
                "maxSkew", "topologyKey", "whenUnsatisfiable", "minDomains", "nodeAffinityPolicy", "nodeTaintsPolicy",
            ])
            _ = try entry["topologyKey"].name()
            guard try entry["maxSkew"].integer(in: 1...Int(Int32.max)) != nil else {
                throw entry["maxSkew"].invalid("must be greater than 0")
            }
            guard ["DoNotSchedule", "ScheduleAnyway"].contains(try entry["whenUnsatisfiable"].name()) else {
                throw entry["whenUnsatisfiable"].invalid("must be DoNotSchedule or ScheduleAnyway")
            }
            return try entry.message() ?? CoreV1.TopologySpreadConstraint()
        }
    }
}

extension ConfigurationField {
    /// Reads a value of a type of the API.
    fileprivate func message<Message: TypedMessage>() throws(ConfigurationError) -> Message? {
        do {
            return try self.value.map { try Message(json: $0.encoded) }
        } catch {
            throw self.invalid("\(error)")
        }
    }
}
