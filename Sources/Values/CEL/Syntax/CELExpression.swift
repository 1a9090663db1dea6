/// A node of a parsed expression.
struct CELExpression: Sendable {
    indirect enum Kind: Sendable {
        case literal(CELValue)
        case name(String)
        /// `a.b`, or `a.?b`.
        case select(CELExpression, String, isOptional: Bool)
        /// `has(operand.field)`.
        case has(CELExpression, String)
        /// `a[b]`, or `a[?b]`.
        case index(CELExpression, CELExpression, isOptional: Bool)
        /// A function or an operator, by cel-go's name; `target` is what stands before the dot.
        case call(String, target: CELExpression?, [CELExpression])
        /// Operands joined by `&&`.
        case all([CELExpression])
        /// Operands joined by `||`.
        case any([CELExpression])
        case conditional(CELExpression, CELExpression, CELExpression)
        case list([CELEntry])
        case map([CELEntry])
        /// `Name{field: value}`. The keys of the entries are string literals.
        case record(String, [CELEntry])
        /// `cel.bind(name, value, body)`.
        case bind(String, CELExpression, CELExpression)
        case comprehension(CELComprehension)
        /// `target.optMap(name, body)`, or `optFlatMap`.
        case optionalMap(CELExpression, String, CELExpression, isFlat: Bool)
    }

    var kind: Kind
    /// The source offset at which cel-go reports errors for the node, in code points.
    var offset: Int
    /// The height of the subtree, which bounds the evaluator's recursion.
    var height: Int

    /// The text of a name followed by plain selections, such as `Object.spec`; nil for anything else.
    var qualifiedName: String? {
        switch self.kind {
        case .name(let name): name
        case .select(let operand, let field, isOptional: false): operand.qualifiedName.map { "\($0).\(field)" }
        default: nil
        }
    }

    /// True for a name followed by selections and indices, which cel-go counts as one attribute.
    var isAttribute: Bool {
        switch self.kind {
        case .name: true
        case .select(let operand, _, _), .index(let operand, _, _): operand.isAttribute
        default: false
        }
    }
}
