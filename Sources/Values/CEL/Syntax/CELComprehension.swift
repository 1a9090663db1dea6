/// A macro that walks over a list's elements or a map's keys.
struct CELComprehension: Sendable {
    enum Macro: String, Sendable {
        case all, exists
        case existsOne
        case map, filter
        case transformList, transformMap, transformMapEntry

        /// The macro's arity with this many variables; nil when there is no such form.
        func arguments(variables: Int) -> ClosedRange<Int>? {
            switch (self, variables) {
            case (.all, 1), (.exists, 1), (.existsOne, 1), (.filter, 1): 2...2
            case (.map, 1): 2...3
            case (.all, 2), (.exists, 2), (.existsOne, 2): 3...3
            case (.transformList, 2), (.transformMap, 2), (.transformMapEntry, 2): 3...4
            default: nil
            }
        }

        /// True if the macro transforms each element.
        var isTransforming: Bool { [.map, .transformList, .transformMap, .transformMapEntry].contains(self) }
    }

    var macro: Macro
    var range: CELExpression
    /// The iteration variables: the element, or its index or key followed by the element.
    var variables: [String]
    /// The predicate. For a transforming macro, it is the optional filter of the longer form.
    var predicate: CELExpression?
    /// The transform expression applied to each element.
    var transform: CELExpression?
}
