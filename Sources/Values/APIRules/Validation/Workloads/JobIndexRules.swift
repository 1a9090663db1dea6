internal import KubernetesAPI
internal import Wire

/// Validation of a Job's completion mode, `Indexed` or `NonIndexed`.
enum JobIndexRules {
    private static let modes: [BatchV1.CompletionMode] = [.nonIndexed, .indexed]
    /// The limit on parallelism and failed indexes, so that the status can list them.
    private static let listedMax: Int32 = 100_000
    /// The stricter limit for Jobs with `backoffLimitPerIndex` and more than `listedMax` completions.
    private static let listedMaxOfLarge: Int32 = 10_000

    static func errors(_ spec: BatchV1.JobSpec, _ path: FieldPath) -> [FieldError] {
        if let mode = spec.completionMode, !Self.modes.contains(mode) {
            return [.notSupported(path.child("completionMode"), mode, Self.modes)]
        }
        guard spec.completionMode == .indexed else {
            return [
                ("backoffLimitPerIndex", spec.backoffLimitPerIndex), ("maxFailedIndexes", spec.maxFailedIndexes),
            ].compactMap { name, value in
                value.map { .invalid(path.child(name), .integer($0), "requires indexed completion mode") }
            }
        }
        var errors: [FieldError] = []
        if spec.completions == nil {
            errors.append(.required(path.child("completions"), "when completion mode is Indexed"))
        }
        func check(_ name: String, value: Int32?, max: Int32, rest: String = "") {
            guard let value, value > max else { return }
            errors.append(.invalid(path.child(name), .integer(value), "must be less than or equal to \(max)\(rest)"))
        }
        check("parallelism", value: spec.parallelism, max: Self.listedMax, rest: " when completion mode is Indexed")
        if let failed = spec.maxFailedIndexes, let completions = spec.completions, failed > completions {
            let detail = "must be less than or equal to completions"
            errors.append(.invalid(path.child("maxFailedIndexes"), .integer(failed), detail))
        }
        check("maxFailedIndexes", value: spec.maxFailedIndexes, max: Self.listedMax)
        guard let completions = spec.completions, completions > Self.listedMax, spec.backoffLimitPerIndex != nil else {
            return errors
        }
        if spec.maxFailedIndexes == nil {
            let detail = "must be specified when completions is above \(Self.listedMax)"
            errors.append(.required(path.child("maxFailedIndexes"), detail))
        }
        let rest = " when completions are above \(Self.listedMax) and used with backoff limit per index"
        check("parallelism", value: spec.parallelism, max: Self.listedMaxOfLarge, rest: rest)
        check("maxFailedIndexes", value: spec.maxFailedIndexes, max: Self.listedMaxOfLarge, rest: rest)
        return errors
    }
}
