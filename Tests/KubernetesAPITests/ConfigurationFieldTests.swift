import Documents
import Testing

struct ConfigurationFieldTests {
    private let root: ConfigurationField

    init() throws {
        self.root = try ConfigurationField(yaml: Array("{rules: [{name: a, port: 0, note: null}]}".utf8))
    }

    @Test func errorsNameThePathAndTheValue() {
        let rule = self.root["rules"].entries[0]
        #expect(rule["port"].invalid("too low").description == "rules[0].port: Invalid value: 0: too low")
        #expect(rule["note"].invalid("say why").description == "rules[0].note: Required value: say why")
        #expect(rule["name"].duplicate().description == #"rules[0].name: Duplicate value: "a""#)
        let unsupported = #"rules[0].name: Unsupported value: "a": supported values: "b", "c""#
        #expect(rule["name"].unsupported(["b", "c"]).description == unsupported)
    }

    @Test func onlyTheThrowingReadersRefuseAnotherType() {
        #expect(self.root["rules"].text == nil)
        #expect(throws: ConfigurationError.self) { try self.root["rules"].string() }
        #expect(self.root.entries.isEmpty)
        #expect(throws: ConfigurationError.self) { try self.root.elements() }
    }
}
