extension CELEvaluator {
    /// The variables of each round. They are made on demand, since a macro that stops early pays only for its rounds.
    private typealias Rounds = LazyMapSequence<Range<Int>, [CELValue]>

    /// Evaluates a macro. Besides its predicate, each iteration costs the same as in cel-go's expansion into a fold:
    /// the loop condition, the reads of the accumulator and the calls of the step.
    mutating func comprehend(_ comprehension: CELComprehension) throws(CELEvaluationError) -> CELValue {
        let rounds = try Self.rounds(comprehension.variables, over: try self.evaluate(comprehension.range))
        switch comprehension.macro {
        case .all: return try self.quantify(comprehension, rounds, decisive: false, roundCost: 3)
        case .exists: return try self.quantify(comprehension, rounds, decisive: true, roundCost: 4)
        case .existsOne: return try self.existsOne(comprehension, rounds)
        case .map, .filter, .transformList: return try self.collect(comprehension, rounds)
        case .transformMap, .transformMapEntry: return try self.collectMap(comprehension, rounds)
        }
    }

    private static func rounds(
        _ names: [String],
        over range: CELValue
    ) throws(CELEvaluationError) -> Rounds {
        switch range {
        case .list(let elements) where names.count == 1: return elements.indices.lazy.map { [elements[$0]] }
        case .list(let elements): return elements.indices.lazy.map { [.int(Int64($0)), elements[$0]] }
        case .map(let map) where names.count == 1: return map.keys.indices.lazy.map { [map.keys[$0].value] }
        case .map(let map): return map.keys.indices.lazy.map { [map.keys[$0].value, map[key: map.keys[$0]] ?? .null] }
        default: throw .noSuchOverload
        }
    }

    private static func bound(_ comprehension: CELComprehension, _ round: [CELValue]) -> [String: CELValue] {
        Dictionary(zip(comprehension.variables, round)) { $1 }
    }

    private mutating func quantify(
        _ comprehension: CELComprehension,
        _ rounds: Rounds,
        decisive: Bool,
        roundCost: UInt64
    ) throws(CELEvaluationError) -> CELValue {
        var failure: CELEvaluationError?
        for (index, round) in rounds.enumerated() {
            try self.spend(roundCost)
            do throws(CELEvaluationError) {
                if try self.holds(comprehension, round) == decisive {
                    // cel-go checks the loop condition before the next element, if any, and then reads the result.
                    try self.spend(index == rounds.count - 1 ? 1 : roundCost)
                    return .bool(decisive)
                }
            } catch {
                if error.isFinal { throw error }
                failure = failure ?? error
            }
        }
        try self.spend(1)
        if let failure { throw failure }
        return .bool(!decisive)
    }

    private mutating func existsOne(
        _ comprehension: CELComprehension,
        _ rounds: Rounds
    ) throws(CELEvaluationError) -> CELValue {
        var count = 0
        for round in rounds {
            guard try self.selects(comprehension, round) else { continue }
            try self.spend(2)
            count += 1
        }
        try self.spend(2)
        return .bool(count == 1)
    }

    private mutating func collect(
        _ comprehension: CELComprehension,
        _ rounds: Rounds
    ) throws(CELEvaluationError) -> CELValue {
        var collected: [CELValue] = []
        for round in rounds {
            guard try self.selects(comprehension, round) else { continue }
            // accumulator + [element], where the list is free if it is constant
            try self.spend(comprehension.transform?.literal == nil ? 12 : 2)
            if let transform = comprehension.transform {
                collected.append(try self.evaluate(transform, binding: Self.bound(comprehension, round)))
            } else {
                try self.spend(1)
                collected.append(contentsOf: round)
            }
        }
        try self.spend(1)
        return .list(collected)
    }

    private mutating func collectMap(
        _ comprehension: CELComprehension,
        _ rounds: Rounds
    ) throws(CELEvaluationError) -> CELValue {
        var collected = CELMap()
        for round in rounds {
            guard let transform = comprehension.transform, try self.selects(comprehension, round) else { continue }
            try self.spend(2)
            let value = try self.evaluate(transform, binding: Self.bound(comprehension, round))
            var entries = CELMap()
            if comprehension.macro == .transformMapEntry {
                guard case .map(let made) = value else { throw .noSuchOverload }
                entries = made
            } else if let key = CELKey(round[0]) {
                entries[key: key] = value
            }
            for key in entries.keys {
                guard collected[key: key] == nil else {
                    throw .message("insert failed: key \(key.value.text ?? "?") already exists")
                }
                collected[key: key] = entries[key: key]
            }
        }
        try self.spend(1)
        return .map(collected)
    }

    /// True if the predicate selects a round. cel-go charges only the predicate for a round that is skipped. Here it
    /// costs at least 1, so that no loop is free.
    private mutating func selects(
        _ comprehension: CELComprehension,
        _ round: [CELValue]
    ) throws(CELEvaluationError) -> Bool {
        let before = self.cost
        if try self.holds(comprehension, round) { return true }
        if self.cost == before { try self.spend(1) }
        return false
    }

    private mutating func holds(
        _ comprehension: CELComprehension,
        _ round: [CELValue]
    ) throws(CELEvaluationError) -> Bool {
        guard let predicate = comprehension.predicate else { return true }
        let value = try self.evaluate(predicate, binding: Self.bound(comprehension, round))
        guard case .bool(let isTrue) = value else { throw .noSuchOverload }
        return isTrue
    }
}
