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
}
