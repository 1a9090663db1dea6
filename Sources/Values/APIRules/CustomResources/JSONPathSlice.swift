internal import Documents

/// The elements that a `JSONPath` takes out of lists: `[2]`, `[-1:]`, `[0:4:2]`.
struct JSONPathSlice: Hashable, Sendable {
    /// Negative places count from the end.
    private var start: Int?
    private var end: Int?
    private var step: Int?
    /// Only the element at the start is wanted.
    private var isSingle: Bool

    /// Parses the text between the brackets; nil if it is invalid.
    init?(_ text: some StringProtocol) {
        let parts = text.split(separator: ":", omittingEmptySubsequences: false)
        guard parts.count <= 3 else { return nil }
        var numbers: [Int?] = []
        for part in parts {
            guard part.first != "+", part.isEmpty || Int(part) != nil else { return nil }
            numbers.append(Int(part))
        }
        self.isSingle = parts.count == 1
        self.start = numbers[0]
        self.end = numbers.count > 1 ? numbers[1] : nil
        self.step = numbers.count > 2 ? numbers[2] : nil
    }

    /// Returns the selected elements; nil if a value is not a list or an index is out of range.
    func elements(of lists: [JSONValue]) -> [JSONValue]? {
        var result: [JSONValue] = []
        for list in lists {
            guard let elements = list.array else { return nil }
            let count = elements.count
            var first = self.start ?? 0
            var last = self.isSingle ? first &+ 1 : self.end ?? count
            if first < 0 { first += count }
            if last < 0 || (last == 0 && self.isSingle) { last += count }
            // After an empty slice, kubectl ignores the remaining lists.
            guard first != last else { return result }
            let step = self.step ?? 1
            guard 0 <= first, first < last, last <= count, step > 0 else { return nil }
            result += stride(from: first, to: last, by: min(step, count)).map { elements[$0] }
        }
        return result
    }
}
