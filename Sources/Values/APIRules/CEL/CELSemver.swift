internal import CEL
internal import KubernetesAPI

/// Kubernetes' library of semantic versions (semver.org 2.0.0), which is available in device selectors.
struct CELSemver: CELObject {
    private let numbers: [Int64]
    private let prerelease: [Substring]

    static let library = CELLibrary(
        declarations: """
            semver(string) kubernetes.Semver
            isSemver(string) bool
            .isGreaterThan(kubernetes.Semver, kubernetes.Semver) bool
            .isLessThan(kubernetes.Semver, kubernetes.Semver) bool
            .compareTo(kubernetes.Semver, kubernetes.Semver) int
            .major(kubernetes.Semver) int
            .minor(kubernetes.Semver) int
            .patch(kubernetes.Semver) int
            """,
        functions: ["semver": Self.parse, "isSemver": Self.isSemver]
    )

    init?(_ text: String) {
        func split(_ text: Substring, at mark: Character) -> (Substring, [Substring]) {
            guard let index = text.firstIndex(of: mark) else { return (text, []) }
            return (text[..<index], text[index...].dropFirst().split(separator: ".", omittingEmptySubsequences: false))
        }
        let (version, build) = split(text[...], at: "+")
        let (core, prerelease) = split(version, at: "-")
        let parts = core.split(separator: ".", omittingEmptySubsequences: false)
        let numbers = parts.compactMap { Self.isNumber($0) ? Int64($0) : nil }
        let areWords = (prerelease + build).allSatisfy { word in
            !word.isEmpty && word.allSatisfy { $0.isASCII && ($0.isLetter || $0.isNumber || $0 == "-") }
        }
        let isPadded = (parts + prerelease).contains { Self.isNumber($0) && $0.count > 1 && $0.hasPrefix("0") }
        guard parts.count == 3, numbers.count == 3, areWords, !isPadded else { return nil }
        self.numbers = numbers
        self.prerelease = prerelease
    }

    private static func isNumber(_ word: Substring) -> Bool { word.utf8.allSatisfy(NameRules.isDigit) }

    @Sendable private static func parse(_ arguments: [CELValue]) throws(CELEvaluationError) -> CELValue {
        guard case .string(let text)? = arguments.first else { throw .noSuchOverload }
        guard let version = CELSemver(text) else { throw .message("\(GoSyntax.quoted(text)) is no semantic version") }
        return .object(version)
    }

    @Sendable private static func isSemver(_ arguments: [CELValue]) throws(CELEvaluationError) -> CELValue {
        guard case .string(let text)? = arguments.first else { throw .noSuchOverload }
        return .bool(CELSemver(text) != nil)
    }

    var typeName: String { "kubernetes.Semver" }

    func equals(_ other: any CELObject) -> Bool {
        (other as? CELSemver).map { $0.numbers == self.numbers && $0.prerelease == self.prerelease } ?? false
    }

    func call(_ method: String, _ arguments: [CELValue]) throws(CELEvaluationError) -> CELValue {
        if let place = ["major", "minor", "patch"].firstIndex(of: method) { return .int(self.numbers[place]) }
        guard case .object(let object)? = arguments.first, let other = object as? CELSemver else {
            throw .noSuchOverload
        }
        switch method {
        case "isGreaterThan": return .bool(other.precedes(self))
        case "isLessThan": return .bool(self.precedes(other))
        case "compareTo": return .int(self.precedes(other) ? -1 : other.precedes(self) ? 1 : 0)
        default: throw .noSuchOverload
        }
    }

    /// Precedence (§11): a pre-release comes before its release, and in it numbers come before words.
    private func precedes(_ other: CELSemver) -> Bool {
        guard self.numbers == other.numbers else { return self.numbers.lexicographicallyPrecedes(other.numbers) }
        guard !self.prerelease.isEmpty, !other.prerelease.isEmpty else { return !self.prerelease.isEmpty }
        return self.prerelease.lexicographicallyPrecedes(other.prerelease) { left, right in
            switch (Self.isNumber(left), Self.isNumber(right)) {
            case (true, true): (left.count, left) < (right.count, right)
            case (false, false): left < right
            case (let isNumber, _): isNumber
            }
        }
    }
}
