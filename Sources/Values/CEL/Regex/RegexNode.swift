/// A part of a parsed expression.
indirect enum RegexNode: Sendable {
    case empty
    case set(RegexSet)
    case assertion(RegexAssertion)
    case sequence([RegexNode])
    case choice([RegexNode])
    /// A repetition of `least` to `most` times (nil: unbounded). A greedy one prefers more repeats.
    case repetition(RegexNode, least: Int, most: Int?, isGreedy: Bool)
}
