import CEL
import Testing

@Suite("CEL: peculiarities of the cel-go in Kubernetes")
struct CELParityTests {
    private static func result(_ text: String) throws(CELCompileError) -> Result<CELValue, CELEvaluationError> {
        try CELProgram(text, environment: CELEnvironment()).evaluate([:]).result
    }

    @Test(arguments: [
        ("%.2f", "-1234567.891", "-1,234,567.89"), ("%.0f", "123456.0", "123,456"), ("%.2f", "-0.0", "0.00"),
        ("%f", "'-Infinity'", "-∞"), ("%e", "'NaN'", "   NaN"),
        ("%e", "1052.5", "1.052500×10⁰³"), ("%.1e", "0.00096", "9.600000×10⁻⁰⁴"),
    ])
    func formatsForALocale(_ clause: String, _ number: String, _ text: String) throws {
        #expect(try Self.result("'\(clause)'.format([\(number)])") == .success(.string(text)))
    }

    @Test(arguments: ["[].map(x, x == 'a', x + x) == []", "''.lastIndexOf('') == 0", "''.lastIndexOf('/') == -1"])
    func isTrue(_ text: String) throws {
        #expect(try Self.result(text) == .success(.bool(true)))
    }

    @Test(arguments: [
        ("cidr('::ffff:10.1.0.0/112')", "IPv4-mapped IPv6 address \"::ffff:10.1.0.0/112\" is not allowed"),
        ("cidr('fe80::2%lo/64')", "IPv6 zones cannot be present in a prefix"),
    ])
    func fails(_ text: String, _ ending: String) {
        let error = #expect(throws: CELEvaluationError.self) { try Self.result(text).get() }
        #expect(error?.description.hasSuffix(ending) == true)
    }

    @Test(arguments: [("null", "Null"), ("b'a'", "Bytes")])
    func refusesConstantIndex(_ index: String, _ type: String) {
        let error = #expect(throws: CELCompileError.self) { try Self.result("{'a': 1}[dyn(\(index))]") }
        #expect(error?.description == "invalid qualifier type: types.\(type)")
    }

    @Test(arguments: [("[1, 'a', 2.0]", 1), ("{1: 1, 2: 'a', 3: 2.0}", 2)])
    func reportsMixedElements(_ text: String, _ count: Int) {
        let error = #expect(throws: CELCompileError.self) { try Self.result(text) }
        #expect(error?.issues.count == count)
    }
}
