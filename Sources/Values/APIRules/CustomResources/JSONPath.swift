package import Documents

/// A kubectl JSONPath expression: `.status.conditions[?(@.type=="Ready")].status`.
package struct JSONPath: Hashable, Sendable {
    enum Step: Hashable, Sendable {
        case member(String)
        /// All members of an object, or all elements of a list.
        case all
        /// Recursive descent: the value and all objects and lists in it, at any depth.
        case descendants
        case slice(JSONPathSlice)
        /// The elements of a list for which a comparison holds.
        case filter(JSONPath, JSONPathComparison, JSONPath)
        /// The elements of a list in which the path exists.
        case existing(JSONPath)
        case union([JSONPath])
        /// A literal value.
        case literal(JSONValue)
        /// A template keyword, such as `range`, which has no meaning here.
        case word
    }

    /// The most values that one step may look at or lead to. Unions and descents multiply their number.
    private static let valuesMax = 100_000

    let steps: [Step]

    init(steps: [Step]) {
        self.steps = steps
    }

    /// Parses a path; nil if the text is invalid.
    package init?(_ text: String) {
        guard let steps = JSONPathParser.steps(Substring(text)) else { return nil }
        self.steps = steps
    }

    /// The member names along the path; nil if it has any other kind of step.
    package var names: [String]? {
        let names = self.steps.compactMap { step -> String? in
            guard case .member(let name) = step else { return nil }
            return name
        }
        return names.count == self.steps.count ? names : nil
    }

    /// Returns the values that the path selects; nil if it cannot be evaluated, as when it indexes a non-list.
    package func values(in value: JSONValue) -> [JSONValue]? {
        var values = [value]
        for step in self.steps {
            let width = values.reduce(0) { $0 + ($1.array?.count ?? $1.object?.count ?? 1) }
            guard width <= Self.valuesMax, let next = Self.follow(step, values) else { return nil }
            values = next
        }
        return values
    }

    private static func follow(_ step: Step, _ values: [JSONValue]) -> [JSONValue]? {
        switch step {
        case .member(let name): return values.compactMap { $0[name] }
        case .all: return values.flatMap(Self.children)
        case .descendants:
            var all: [JSONValue] = []
            for value in values {
                all += Self.descendants(value)
                guard all.count <= Self.valuesMax else { return nil }
            }
            return all
        case .slice(let slice): return slice.elements(of: values.filter { $0 != .null })
        case .filter(let left, let comparison, let right):
            return Self.filter(values) { element in
                guard let one = left.values(in: element), let other = right.values(in: element), one.count <= 1,
                    other.count <= 1
                else { return nil }
                // An element that lacks the field is left out.
                return one.isEmpty || other.isEmpty ? false : comparison.holds(one[0], other[0])
            }
        case .existing(let path):
            // kubectl treats a path that cannot be evaluated as one that exists.
            return Self.filter(values) { path.values(in: $0)?.isEmpty != true }
        case .union(let paths):
            var all: [JSONValue] = []
            for path in paths {
                for value in values {
                    guard all.count <= Self.valuesMax, let found = path.values(in: value) else { return nil }
                    all += found
                }
            }
            return all
        case .literal(let value): return values.map { _ in value }
        case .word: return nil
        }
    }

    private static func filter(_ lists: [JSONValue], _ holds: (JSONValue) -> Bool?) -> [JSONValue]? {
        var result: [JSONValue] = []
        for list in lists {
            guard let elements = list.array else { return nil }
            for element in elements {
                guard let isKept = holds(element) else { return nil }
                if isKept { result.append(element) }
            }
        }
        return result
    }

    private static func children(_ value: JSONValue) -> [JSONValue] {
        value.array ?? value.object?.members.map(\.value) ?? []
    }

    private static func descendants(_ value: JSONValue) -> [JSONValue] {
        let children = Self.children(value)
        return children.isEmpty ? [] : [value] + children.flatMap(Self.descendants)
    }
}
