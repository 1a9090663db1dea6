internal import Documents

extension JSONTree {
    /// Returns the object with a configuration merged in. Nothing is removed, and the configuration's values win.
    package func merging(_ config: JSONTree) -> JSONTree {
        JSONTree(Self.merge(live: self.value, config: config.value, schema: self.schema) ?? .null, self.schema)
    }

    /// - Returns: nil where nothing is left of both.
    private static func merge(live: JSONValue, config: JSONValue, schema: Schema) -> JSONValue? {
        switch schema.structure(of: config) {
        case .whole: return config
        case .members, .free:
            let lives = live.object ?? JSONObject()
            let configs = config.object ?? JSONObject()
            // Empty and null are distinct values here, so the configuration's is used as it is.
            if lives.isEmpty, configs.isEmpty { return config }
            var merged = lives
            for member in configs {
                let held = lives[member.key]
                // Without a change, the result shares the live object's storage, and later compares equal at once.
                if !member.value.isContainer, held == .some(member.value) { continue }
                guard let held, let rules = schema.member(member.key) else {
                    merged[member.key] = member.value
                    continue
                }
                merged[member.key] = Self.merge(live: held, config: member.value, schema: rules)
            }
            if merged.isEmpty { return nil }
            return .object(merged)
        case .set, .keyed:
            let lives = live.array ?? []
            let configs = config.array ?? []
            if lives.isEmpty, configs.isEmpty { return config }
            let merged = Self.merge(lives: lives, configs: configs, list: JSONTree(config, schema))
            if merged.isEmpty { return nil }
            return .array(merged)
        }
    }

    /// Merges two lists. Elements of the configuration appear in its order; those only in the live list keep their
    /// positions between the shared ones.
    private static func merge(lives: [JSONValue], configs: [JSONValue], list: JSONTree) -> [JSONValue] {
        guard let rules = list.schema.element,
            let liveSteps = list.steps(to: lives.map { JSONTree($0, rules) }),
            let configSteps = list.steps(to: configs.map { JSONTree($0, rules) })
        else { return configs }
        if liveSteps == configSteps, liveSteps.areDistinct {
            return lives.indices.compactMap { Self.merge(live: lives[$0], config: configs[$0], schema: rules) }
        }
        let livePlaces = Dictionary(grouping: lives.indices, by: { liveSteps[$0] })
        let isInConfig = Set(configSteps)
        var shared = configSteps.filter { livePlaces[$0] != nil }[...]
        var merged: [JSONValue] = []
        var l = 0
        var c = 0
        while l < lives.count || c < configs.count {
            if l < lives.count, !isInConfig.contains(liveSteps[l]) {
                merged.append(lives[l])
                l += 1
                continue
            }
            // Skip a shared live element: it is merged when the configuration reaches it.
            if l < lives.count, c == configs.count || shared.first != liveSteps[l] {
                l += 1
                continue
            }
            let step = configSteps[c]
            // If several live elements have the same keys, the configuration's element replaces them without a merge.
            if let places = livePlaces[step], places.count == 1, let place = places.first {
                if let both = Self.merge(live: lives[place], config: configs[c], schema: rules) { merged.append(both) }
            } else {
                merged.append(configs[c])
            }
            if step == shared.first { shared.removeFirst() }
            if l < lives.count, liveSteps[l] == step { l += 1 }
            c += 1
        }
        return merged
    }
}
