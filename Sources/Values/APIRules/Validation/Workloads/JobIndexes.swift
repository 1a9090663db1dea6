/// The text that lists indexes of a job's pods: `0,3-5,7`.
enum JobIndexes {
    /// The number of completion indexes that the text lists.
    /// - Throws: if the indexes are not ascending, or are not all below `completions`.
    static func count(in text: String, completions: Int32) throws(TextProblem) -> Int32 {
        guard !text.isEmpty else { return 0 }
        var last: Int32?
        var count: Int32 = 0
        for part in text.split(separator: ",", omittingEmptySubsequences: false) {
            let range = try Self.range(String(part), completions)
            if let last, last >= range.lowerBound { throw Self.unordered(last, range.lowerBound) }
            // Each index is below the number of completions and counted once.
            count &+= range.upperBound - range.lowerBound + 1
            last = range.upperBound
        }
        return count
    }

    private static func range(_ text: String, _ completions: Int32) throws(TextProblem) -> ClosedRange<Int32> {
        let ends = text.split(separator: "-", omittingEmptySubsequences: false)
        guard ends.count <= 2 else {
            throw TextProblem(
                message: "the fragment \(GoSyntax.quoted(text)) violates the requirement that an index interval can "
                    + "have at most two parts separated by '-'"
            )
        }
        let first = try Self.index(ends[0], completions)
        guard ends.count == 2 else { return first...first }
        let last = try Self.index(ends[1], completions)
        guard first < last else { throw Self.unordered(first, last) }
        return first...last
    }

    private static func index(_ text: Substring, _ completions: Int32) throws(TextProblem) -> Int32 {
        guard let index = Int64(text) else {
            throw TextProblem(message: "cannot convert string to integer for index: \(GoSyntax.quoted(String(text)))")
        }
        guard index < completions, let small = Int32(exactly: index) else {
            throw TextProblem(message: "too large index: \(GoSyntax.quoted(String(text)))")
        }
        return small
    }

    private static func unordered(_ last: Int32, _ next: Int32) -> TextProblem {
        TextProblem(message: "non-increasing order, previous: \(last), current: \(next)")
    }
}
