/// An instruction of a compiled regular expression. The numbers are indexes into the program.
enum RegexInstruction: Sendable {
    case set(RegexSet)
    case assertion(RegexAssertion)
    /// Continues at both instructions; a match through the first has priority.
    case fork(Int, Int)
    case jump(Int)
    case match
}
