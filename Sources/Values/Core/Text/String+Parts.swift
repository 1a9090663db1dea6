extension String {
    /// The string; nil when it is empty, as absent names are in metadata.
    package var nonEmpty: String? { self.isEmpty ? nil : self }

    /// The text before the first separator, and that behind it; nil if there is no separator.
    package func cut(at separator: String) -> (head: String, tail: String?) {
        guard let range = self.firstRange(of: separator) else { return (self, nil) }
        return (String(self[..<range.lowerBound]), String(self[range.upperBound...]))
    }

    /// The parts between separators, without empty ones.
    package func parts(_ separator: String) -> [String] { self.split(separator: separator).map(String.init) }

    /// The names of this path below the root, with `.` and `..` resolved as text.
    package var pathNames: [String] {
        var names: [String] = []
        for name in self.parts("/") where name != "." {
            if name == ".." { _ = names.popLast() } else { names.append(name) }
        }
        return names
    }
}

extension [String] {
    /// The strings in their order, without repetitions.
    package var distinct: [String] {
        var known = TextSet()
        return self.filter { known.insert($0).inserted }
    }

    /// The first five names in a line, and the number of the others: `a, b, c, d, e and 7 more`.
    package var abridged: String { self.abridgedLine(to: 5) }

    /// Returns at most `count` items, followed by one such as `and 7 more` if there are others.
    package func abridged(to count: Int) -> [String] {
        self.prefix(count) + (self.count > count ? ["and \(self.count - count) more"] : [])
    }

    /// Returns at most `count` names in a line, and the number of the others: `a, b and 7 more`.
    package func abridgedLine(to count: Int) -> String {
        let items = self.abridged(to: count)
        return ([items.prefix(count).joined(separator: ", ")] + items.dropFirst(count)).joined(separator: " ")
    }
}
