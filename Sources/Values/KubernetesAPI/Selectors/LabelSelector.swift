/// A query over labels: `app=web,tier in (front,back),!canary`. All requirements must hold.
public struct LabelSelector: Hashable, Sendable {
    /// The requirements, sorted by key.
    package let requirements: [LabelRequirement]
    private let matchesNothing: Bool

    /// Selects what meets all requirements.
    package init(_ requirements: [LabelRequirement]) {
        self.requirements = requirements.sorted { $0.key < $1.key }
        self.matchesNothing = false
    }

    private init(matchesNothing: Bool) {
        self.requirements = []
        self.matchesNothing = matchesNothing
    }

    /// Selects every object.
    public static let everything = LabelSelector(matchesNothing: false)
    /// Selects no object: what an absent selector in an object means.
    public static let nothing = LabelSelector(matchesNothing: true)

    /// Parses a label selector from its text form.
    /// - Throws: `SelectorError` in Kubernetes' words.
    public init(_ text: String) throws(SelectorError) {
        var parser = LabelSelectorParser(text)
        self.init(try parser.parse())
    }

    /// Creates a selector that requires all of these labels, as in Services and ReplicationControllers.
    /// - Throws: `SelectorError` if a key or a value is not valid in a label.
    public init(matchLabels: [String: String]) throws(SelectorError) {
        var requirements: [LabelRequirement] = []
        for (key, value) in matchLabels {
            requirements.append(try LabelRequirement(key: key, operator: .equals, values: [value]))
        }
        self.init(requirements)
    }

    /// The selector that an object's spec holds; an absent one selects nothing, an empty one everything.
    /// - Throws: `SelectorError` for an invalid key or value, an unknown operator, or values that do not suit their
    ///   operator.
    public init(_ selector: MetaV1.LabelSelector?) throws(SelectorError) {
        guard let selector else {
            self = .nothing
            return
        }
        var requirements = try LabelSelector(matchLabels: selector.matchLabels).requirements
        for expression in selector.matchExpressions {
            let match: LabelRequirement.Operator
            switch expression.operator {
            case .in: match = .isIn
            case .notIn: match = .isNotIn
            case .exists: match = .exists
            case .doesNotExist: match = .doesNotExist
            default: throw SelectorError(.syntax, "\"\(expression.operator)\" is not a valid label selector operator")
            }
            requirements.append(try LabelRequirement(key: expression.key, operator: match, values: expression.values))
        }
        self.init(requirements)
    }

    /// True if the selector matches every object.
    package var isEverything: Bool { self.requirements.isEmpty && !self.matchesNothing }

    /// True if the selector matches these labels.
    public func matches(_ labels: [String: String]) -> Bool {
        !self.matchesNothing && self.requirements.allSatisfy { $0.matches(labels) }
    }
}

extension LabelSelector: CustomStringConvertible {
    public var description: String { self.requirements.map(\.description).joined(separator: ",") }
}
