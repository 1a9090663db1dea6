/// A regular expression of RE2's syntax, matched in time linear in the text: no expression and no text make it
/// backtrack. It holds no captures.
package struct LinearRegex: Sendable {
    /// The step limit of one search; strings and patterns in Kubernetes objects stay far below it.
    private static let stepsMax = 5_000_000

    private let program: [RegexInstruction]

    /// Reads an expression.
    package init(_ pattern: String) throws(RegexSyntaxError) {
        var parser = RegexParser(pattern)
        let node = try parser.parse()
        guard let program = RegexCompiler.compile(node) else {
            throw RegexSyntaxError(code: .tooLarge, part: pattern)
        }
        self.program = program
    }

    /// True if any part of the text matches; nil when the step limit is exceeded.
    package func isFound(in text: String) -> Bool? {
        var steps = 0
        return self.isFound(in: text, steps: &steps)
    }

    /// Like `isFound(in:)`, and adds the steps taken to `steps`.
    func isFound(in text: String, steps: inout Int) -> Bool? {
        var search = RegexSearch(program: self.program, text: Array(text.unicodeScalars), stepsLeft: Self.stepsMax)
        let found = search.first(from: 0, isAnyEnough: true) != nil
        steps += Self.stepsMax - search.stepsLeft
        return search.stepsLeft < 0 ? nil : found
    }

    /// Returns up to `limit` non-overlapping matches from left to right (all if `limit` is negative); nil if the step
    /// limit is exceeded.
    package func all(in text: String, limit: Int) -> [String]? {
        var steps = 0
        return self.all(in: text, limit: limit, steps: &steps)
    }

    /// Like `all(in:limit:)`, and adds the steps taken to `steps`.
    func all(in text: String, limit: Int, steps: inout Int) -> [String]? {
        let scalars = Array(text.unicodeScalars)
        var search = RegexSearch(program: self.program, text: scalars, stepsLeft: Self.stepsMax)
        var matches: [String] = []
        var position = 0
        var previousEnd = -1
        while position <= scalars.count, limit < 0 || matches.count < limit,
            let match = search.first(from: position, isAnyEnough: false)
        {
            // An empty match directly after another match does not count.
            if !(match.isEmpty && match.lowerBound == previousEnd) {
                var part = String.UnicodeScalarView()
                part.append(contentsOf: scalars[match])
                matches.append(String(part))
            }
            previousEnd = match.upperBound
            position = match.isEmpty ? match.upperBound + 1 : match.upperBound
        }
        steps += Self.stepsMax - search.stepsLeft
        return search.stepsLeft < 0 ? nil : matches
    }
}
