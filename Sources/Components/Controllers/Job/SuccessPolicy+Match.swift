internal import KubernetesAPI

extension BatchV1.SuccessPolicy {
    /// Returns the index of the first rule that the `completed` indexes satisfy.
    func match(_ completed: IndexSet, completions: Int) -> Int? {
        self.rules.firstIndex { rule in
            let count = rule.succeededCount.map { Int($0) } ?? .max
            guard let indexes = rule.succeededIndexes else { return completed.count >= count }
            let wanted = IndexSet(indexes, limit: completions)
            let met = wanted.intersection(completed).count
            return met > 0 && (met == wanted.count || met >= count)
        }
    }
}
