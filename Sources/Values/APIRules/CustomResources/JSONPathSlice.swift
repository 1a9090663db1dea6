internal import Documents

/// The elements that a `JSONPath` takes out of lists: `[2]`, `[-1:]`, `[0:4:2]`.
struct JSONPathSlice: Hashable, Sendable {
    /// Negative places count from the end.
    private var start: Int?
    private var end: Int?
    private var step: Int?
    /// Only the element at the start is wanted.
    private var isSingle: Bool

    /// Nil where the text between the brackets is none.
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

    /// Nil where one of the values is no list, or the places are not in it.
    func elements(of lists: [JSONValue]) -> [JSONValue]? {
        var result: [JSONValue] = []
        for list in lists {
            guard let elements = list.array else { return nil }
            let count = elements.count
            var first = self.start ?? 0
            var last = self.isSingle ? first &+ 1 : self.end ?? count
            if first < 0 { first += count }
            if last < 0 || (last == 0 && self.isSingle) { last += count }
            // Where nothing is asked for, kubectl looks at no further list.
            guard first != last else { return result }
            let step = self.step ?? 1
            guard 0 <= first, first < last, last <= count, step > 0 else { return nil }
            result += stride(from: first, to: last, by: min(step, count)).map { elements[$0] }
        }
        return result
    }
}
