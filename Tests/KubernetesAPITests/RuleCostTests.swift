import Documents
import KubernetesAPI
import Testing

@testable import APIRules
@testable import CEL

/// What rules of custom resources are estimated to cost: the numbers are those of Kubernetes.
struct RuleCostTests {
    private static let number = #"{"type":"number"}"#
    private static let record =
        #"{"type":"object","required":["required"],"properties":{"required":{"type":"string"},"#
        + #""optional":{"type":"string"}}}"#

    private static func text(_ format: String) -> String { #"{"type":"string","format":"\#(format)"}"# }
    private static func array(_ items: String, _ max: Int? = nil) -> String {
        #"{"type":"array","items":\#(items)\#(max.map { ",\"maxItems\":\($0)" } ?? "")}"#
    }
    private static func map(_ values: String, _ max: Int? = nil) -> String {
        #"{"type":"object","additionalProperties":\#(values)\#(max.map { ",\"maxProperties\":\($0)" } ?? "")}"#
    }
    private static func text(max: Int) -> String { #"{"type":"string","maxLength":\#(max)}"# }

    private static let cases: [(schema: String, rule: String, cost: UInt64)] = [
        (array(number), "self.all(x, true)", 4_718_591), (array(number, 10), "self.all(x, true)", 32),
        (array(#"{"type":"string"}"#), "self.all(x, true)", 3_145_727),
        (array(#"{"type":"boolean"}"#), "self.all(x, true)", 1_887_437),
        (array(array(number)), "self.all(x, true)", 3_145_727), (map(number), "self.all(x, true)", 1_348_169),
        (map(#"{"type":"string"}"#), "self.all(x, true)", 1_179_647),
        (#"{"type":"string"}"#, "self.contains('test')", 314_574), (text(max: 10), "self.contains('test')", 5),
        (#"{"type":"string"}"#, "self.startsWith('test')", 2),
        (#"{"type":"string"}"#, "size(self + \"hello\") > size(\"hello\")", 314_578),
        (text(max: 4), "size(self + \"hello\") > size(\"hello\")", 7), (array(number), "self[1] == 0.0", 2),
        (array(#"{"type":"string"}"#), "self[1] == self[1]", 314_577),
        (array(number, 10), "self.all(x, self.all(y, self.all(z, true)))", 3_552),
        (text(max: 50), "self.matches(\"x\")", 22), (#"{"type":"string"}"#, "self.matches(\"\")", 1),
        (#"{"type":"string"}"#, "\"\".matches(\"(((((((((())))))))))[0-9]\")", 7),
        (map(#"{"type":"string"}"#), "self.all(x, x.contains(self[x]))", 2_752_507),
        (map(text(max: 10), 10), "self.all(x, x.contains(self[x]))", 72), (text(max: 0), "self == \"x\"", 1),
        (array(number, 6_291_456), "self.all(x, x == 0.0)", 25_165_826),
        (array(map(record)), "self.all(x, x[\"y\"].required == \"z\")", 7_340_027),
        (array(map(record, 10), 10), "self.all(x, x[\"y\"].required == \"z\")", 72),
        (array(#"{"x-kubernetes-int-or-string":true}"#), "self.all(x, true)", 4_718_591),
        (array(#"{"x-kubernetes-int-or-string":true}"#), "self[0] == 5", 3), (array(record), "self[0] == null", 2),
        (array(map(number), 12), "self.all(x, x.y == 25.2)", 74), (array(map(number)), "self[0].x > 2.0", 4),
        (array(text("duration")), "self.all(x, true)", 2_359_295), (array(text("date")), "self.all(x, true)", 725_936),
        (array(text("date-time")), "self.all(x, true)", 428_963),
        (array(text("date-time")), "self[2].getMinutes() == 45", 4), (map(record), "self.all(x, true)", 428_963),
        (map(text("duration")), "self.all(x, true)", 1_048_577), (map(text("date")), "self.all(x, true)", 524_288),
        (#"{"type":"string"}"#, "self.find('[0-9]+') == ''", 629_147), (text(max: 10), "self.find('[0-9]+') == ''", 11),
        (array(#"{"type":"string"}"#), "self.join(' ') == 'aa bb'", 329_853_068_905),
        (array(text(max: 10), 10), "self.join(' ') == 'aa bb'", 43),
        (array(#"{"type":"string"}"#), "self.isSorted() == true", 329_854_432_052),
        (array(text(max: 10), 10), "self.isSorted() == true", 52), (text(max: 10), "self.lowerAscii() == 'lower!'", 6),
        (map(#"{"type":"integer"}"#), "oldSelf.size() == self.size()", 5),
        (map(text("date-time")), "self[\"a\"] == self[\"b\"]", 8),
        (#"{"type":"string","enum":["A","B","C","LongValue"]}"#, "self.contains('A')", 2),
        (text(max: 48), "cidr(self) == cidr(self).masked()", 44), (text(max: 10), "ip(self) == ip('::1')", 7),
        (text(max: 10), "quantity(self) == quantity('5')", 7), (text(max: 10), "url(self) == url('https://a')", 7),
        (text(max: 10), "format.dns1123Label() == format.uri()", 9),
        (text(max: 10), "format.uri().validate(self).hasValue()", 131),
        (text(max: 10), "format.uri().validate(self) == null", 131), (text(max: 10), "isIP(self)", 5),
        (text(max: 10), "isCIDR(self) || isQuantity(self)", 10), (text(max: 10), "ip.isCanonical(self)", 9),
        (text("duration"), "self == null", 2), (array(text(max: 10), 10), "dyn(self).join() == 'a'", 2),
        (#"{"x-kubernetes-int-or-string":true,"maxLength":5}"#, "self.contains('a')", 3),
        (
            #"{"type":"object","properties":{"str":{"type":"string"},"before":{"type":"string","maxLength":2},"#
                + #""after":{"type":"string","maxLength":4}}}"#,
            "self.str.replace(self.before, self.after) == 'does not matter'", 629_154
        ),
        (
            #"{"type":"object","properties":{"str":{"type":"string"},"separator":{"type":"string"}}}"#,
            "self.str.split(self.separator) == []", 629_160
        ),
    ]

    @Test(arguments: Self.cases.indices) func isEstimated(_ place: Int) throws {
        let (text, rule, cost) = Self.cases[place]
        let schema = StructuralSchema(try JSONParser.parse(text))
        let scope = SchemaRule.Scope(schema: schema, isResource: false)
        let program = try SchemaRule.compile(rule, json: [:], scope: scope)
        let bounds = try #require(SchemaBounds(schema)).bounds
        let estimated = program.estimatedCost(in: SchemaRule.environment([:], scope), bounds: bounds)
        #expect(estimated == cost, "\(rule) on \(text)")
    }

    private func errors(_ spec: String, isKnown: Bool = false) throws -> [String] {
        let schema = try JSONParser.parse(#"{"type":"object","properties":{"spec":\#(spec)}}"#)
        return RuleCosts.errors(schema, "schema", isKnown: isKnown).map { "\($0)" }
    }

    private static let remedy =
        "(try simplifying the rule, or adding maxItems, maxProperties, and maxLength where arrays, maps, and strings "
        + "are declared)"

    @Test func whatCostsTooMuchIsRefused() throws {
        let rules = #""x-kubernetes-validations":[{"rule":"self.contains('keyword')"}]"#
        // Of each element once; how many there are is limited by nothing but the size of the object.
        let list = #"{"type":"array","items":{"type":"string","maxLength":500000,\#(rules)}}"#
        let place = "schema.properties[spec].items.x-kubernetes-validations[0].rule"
        let total = "x-kubernetes-validations estimated rule cost total for entire OpenAPIv3 schema"
        #expect(
            try self.errors(list) == [
                "\(place): Forbidden: estimated rule cost exceeds budget by factor of more than 100x \(Self.remedy)",
                "\(place): Forbidden: contributed to estimated rule cost total exceeding cost limit for entire "
                    + "OpenAPIv3 schema",
                "schema: Forbidden: \(total) exceeds budget by factor of more than 100x \(Self.remedy)",
            ]
        )
        #expect(try self.errors(list, isKnown: true).count == 2)
        let near = #"{"type":"array","maxItems":52,"items":{"type":"string","maxLength":500000,\#(rules)}}"#
        let slightly = "estimated rule cost exceeds budget by factor of 1.040005x \(Self.remedy)"
        #expect(try self.errors(near) == ["\(place): Forbidden: \(slightly)"])
        let most = #"{"type":"array","maxItems":100,"items":{"type":"string","maxLength":500000,\#(rules)}}"#
        let twice = "estimated rule cost exceeds budget by factor of 2.0x \(Self.remedy)"
        #expect(try self.errors(most) == ["\(place): Forbidden: \(twice)"])
        #expect(try self.errors(most, isKnown: true).isEmpty)
        #expect(try self.errors(most.replacing("100,", with: "40,")).isEmpty)
    }
}
