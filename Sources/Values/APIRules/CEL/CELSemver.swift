internal import CEL
internal import KubernetesAPI

/// Kubernetes' library of semantic versions (semver.org 2.0.0).
struct CELSemver: CELObject {
    private let numbers: [Int64]
    private let prerelease: [Substring]

    static let library = CELLibrary(
        declarations: """
            semver(string) kubernetes.Semver | (string, bool) kubernetes.Semver
            isSemver(string) bool | (string, bool) bool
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
        try? self.init(parsing: text)
    }

    private init(parsing text: String) throws(CELEvaluationError) {
        func split(_ text: Substring, at mark: Character) -> (Substring, [Substring]) {
            guard let index = text.firstIndex(of: mark) else { return (text, []) }
            return (text[..<index], text[index...].dropFirst().split(separator: ".", omittingEmptySubsequences: false))
        }
        guard !text.isEmpty else { throw .message("Version string empty") }
        let parts = text.split(separator: ".", maxSplits: 2, omittingEmptySubsequences: false)
        guard parts.count == 3 else { throw .message("No Major.Minor.Patch elements found") }
        let (release, build) = split(parts[2], at: "+")
        let (patch, prerelease) = split(release, at: "-")
        self.numbers = try [
            Self.number(parts[0], called: "Major number"), Self.number(parts[1], called: "Minor number"),
            Self.number(patch, called: "Patch number"),
        ]
        self.prerelease = prerelease
        for word in prerelease {
            try Self.check(word, called: "Prerelease")
            if Self.isNumber(word) { _ = try Self.number(word, called: "Numeric PreRelease version") }
        }
        for word in build { try Self.check(word, called: "Build meta data") }
    }

    private static func number(_ word: Substring, called noun: String) throws(CELEvaluationError) -> Int64 {
        var quoted: String { GoSyntax.quoted(String(word)) }
        guard Self.isNumber(word) else {
            throw .message("Invalid character(s) found in \(noun.lowercased()) \(quoted)")
        }
        guard word.count < 2 || !word.hasPrefix("0") else {
            throw .message("\(noun) must not contain leading zeroes \(quoted)")
        }
        guard let number = Int64(word) else { throw .message(GoSyntax.unsignedError(String(word))) }
        return number
    }

    private static func check(_ word: Substring, called noun: String) throws(CELEvaluationError) {
        guard !word.isEmpty else { throw .message("\(noun) is empty") }
        guard word.allSatisfy({ $0.isASCII && ($0.isLetter || $0.isNumber || $0 == "-") }) else {
            throw .message("Invalid character(s) found in \(noun.lowercased()) \(GoSyntax.quoted(String(word)))")
        }
    }

    /// Turns a loose version such as `v1.02` into a strict one: no prefix, no leading zeros, and three numbers.
    private static func normalized(_ text: String) throws(CELEvaluationError) -> String {
        let parts = text.trimmingPrefix("v").split(separator: ".", maxSplits: 2, omittingEmptySubsequences: false)
        if parts.count < 3, let last = parts.last, last.contains("+") || last.contains("-") {
            throw .message("short version cannot contain PreRelease/Build meta data")
        }
        let trimmed = parts.map { part -> String in
            guard part.utf8.count > 1 else { return String(part) }
            let rest = String(part.drop { $0 == "0" })
            return rest.utf8.first.map(NameRules.isDigit) == true ? rest : "0" + rest
        }
        return (trimmed + ["0", "0"]).prefix(3).joined(separator: ".")
    }

    private static func isNumber(_ word: Substring) -> Bool { word.utf8.allSatisfy(NameRules.isDigit) }

    @Sendable private static func parse(_ arguments: [CELValue]) throws(CELEvaluationError) -> CELValue {
        guard case .string(let text)? = arguments.first else { throw .noSuchOverload }
        return .object(try CELSemver(parsing: arguments.last == .bool(true) ? Self.normalized(text) : text))
    }

    @Sendable private static func isSemver(_ arguments: [CELValue]) throws(CELEvaluationError) -> CELValue {
        guard case .string? = arguments.first else { throw .noSuchOverload }
        return .bool((try? Self.parse(arguments)) != nil)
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
