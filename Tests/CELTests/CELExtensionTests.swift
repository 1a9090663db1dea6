import CEL
import Testing

@Suite("CEL: the extension for lists, bindings and records")
struct CELExtensionTests {
    private static func result(_ text: String) throws(CELCompileError) -> Result<CELValue, CELEvaluationError> {
        var environment = CELEnvironment(libraries: [.bindings])
        environment.recordType = { $0 == "a.Point" ? CELObjectType($0, ["x": .int, "any": .dyn]) : nil }
        return try CELProgram(text, environment: environment).evaluate([:]).result
    }

    @Test(arguments: [
        "lists.range(3) == [0, 1, 2] && lists.range(-1) == []", "[1, 2, 3].slice(1, 3).reverse() == [3, 2]",
        "[[1], [2, 3]].flatten() == [1, 2, 3] && [[[1]], [[2]]].flatten(2) == [1, 2]",
        "['b', 'a', 'b'].distinct() == ['b', 'a']", "['b', 'a'].sort() == ['a', 'b']",
        "['aaa', 'c', 'bb'].sortBy(x, x.size()) == ['c', 'bb', 'aaa']",
        "[1, 2].first().value() == 1 && [1, 2].last().value() == 2 && ![].first().hasValue()",
        "optional.unwrap([optional.of(1), optional.none()]) == [1] && [optional.of(1)].unwrapOpt() == [1]",
        "[1, 2].existsOne(i, x, x == 2) && [5, 5].exists_one(i, x, i == 1)",
        "cel.bind(x, 2, cel.bind(x, x + 1, x) + x) == 5", "cel.bind(x, 1 / 0, true)",
        "a.Point{x: 1,}.x == 1 && a.Point{?x: optional.none()} == a.Point{} && a.Point{x: 1} != a.Point{x: 2}",
    ])
    func isTrue(_ text: String) throws {
        #expect(try Self.result(text) == .success(.bool(true)))
    }

    @Test(arguments: [
        ("[1].slice(0, 9223372036854775807)", "list is length 1"), ("[1].slice(1, 0)", "equal to end index"),
        ("[1].slice(-9223372036854775808, 1)", "negative indexes not supported"),
        ("[[1]].flatten(-1)", "level must be non-negative"), ("[dyn(1), dyn('a')].sort()", "must have the same type"),
        ("cel.bind(x, 1 / 0, x)", "division by zero"), ("lists.range(9223372036854775807)", "cost limit exceeded"),
        ("lists.range(1000).distinct()", "cost limit exceeded"),
    ])
    func fails(_ text: String, _ ending: String) {
        let error = #expect(throws: CELEvaluationError.self) { try Self.result(text).get() }
        #expect(error?.description.hasSuffix(ending) == true)
    }

    @Test(arguments: [
        ("b.Point{}", "undeclared reference to 'b.Point'"), ("a.Point{y: 1}", "undefined field 'y'"),
        ("a.Point{x: 'a'}", "expected type of field 'x' is 'int' but provided type is 'string'"),
        ("[[1]].sort()", "no matching overload for 'sort'"), ("[1].existsOne(x, true)", "undeclared reference"),
    ])
    func isRefused(_ text: String, _ part: String) {
        let error = #expect(throws: CELCompileError.self) { try Self.result(text) }
        #expect(error?.description.contains(part) == true)
    }
}
