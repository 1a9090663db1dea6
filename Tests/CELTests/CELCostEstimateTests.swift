import CEL
import Testing

@Suite("CEL: what evaluations may cost at most")
struct CELCostEstimateTests {
    private static let text = CELBounds(sizeMax: 40)
    private static let bounds = CELBounds(
        sizeMax: 0,
        fields: [
            "list": CELBounds(sizeMax: 10, element: Self.text), "text": Self.text,
            "map": CELBounds(sizeMax: 5, element: CELBounds(sizeMax: 0), key: CELBounds(sizeMax: 0)),
        ]
    )
    private static let environment = CELEnvironment(variables: [
        "self": .object(
            CELObjectType("self", ["list": .list(.string), "text": .string, "map": .map(.string, .int), "any": .dyn])
        )
    ])

    @Test(arguments: [
        ("true", 0), ("!!has(self.text)", 1), ("!!!has(self.text)", 2),
        ("self.text == 'x'", 3), ("self.text.contains('abcdefghijklm')", 10), ("has(self.text)", 1),
        ("self.list.all(x, true)", 33), ("self.list.exists(x, true)", 43), ("self.list.exists_one(x, true)", 24),
        ("self.list.all(x, x.contains('a'))", 83), ("self.list.map(x, x).size() > 0", 145),
        ("self.list.filter(x, true).size() > 0", 145), ("self.text.matches('abcde')", 12),
        ("self.map.all(k, self.map[k] > 0)", 43), ("self.map['a'] > 0 || self.map['b'] > 0", 8),
        ("(self.map['a'] > 0 ? self.text : 'abc') == 'abc'", 7), ("self.text.split(',', 2).all(x, true)", 17),
        ("self.list.join(',').size() > 0", 45), ("sets.contains(self.list, ['a', 'b'])", 33),
        ("self.any.foo.bar == 1", 3), ("'a' in self.list", 12), ("self.list.isSorted()", 52),
        ("self.list.sort()", 223), ("self.list.distinct()", 213), ("self.list.slice(1, 3)", 15), ("lists.range(5)", 16),
        ("dyn(self.text).contains('a')", 7), ("[self.text][0].contains('a')", 17),
        ("self.list.transformMap(i, x, x)", 73),
    ])
    func estimates(_ text: String, _ cost: UInt64) throws {
        let program = try CELProgram(text, environment: Self.environment)
        #expect(program.estimatedCost(in: Self.environment, bounds: Self.bounds) == cost)
    }

    @Test("what has no bound costs as much as can be, and no more")
    func unbounded() throws {
        let text = "self.any.all(x, self.any.all(y, self.any.all(z, x == y)))"
        let program = try CELProgram(text, environment: Self.environment)
        #expect(program.estimatedCost(in: Self.environment, bounds: Self.bounds) == .max)
    }
}
