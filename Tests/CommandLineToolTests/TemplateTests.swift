import Documents
import Testing

@testable import ClientSession
@testable import CommandLineTool

/// The limits of output templates. The transcript `Mctl/reading` compares their results with kubectl's.
struct TemplateTests {
    @Test(arguments: [
        "{{", "{{.a}", "{{end}}", "{{range .}}{{else}}{{else}}{{end}}", "{{\"a}}", "{{(.a}}", "{{.a .b}}", "{{$x}}",
        "{{|}}",
        "{{base64decode \"/w==\"}}", "{{eq 1 \"1\"}}", "{{index .list 2}}", "{{slice .list 2 1}}", "{{.list.a}}",
        "{{lt 1 \"a\"}}",
        "{{" + String(repeating: "(", count: 999),
        "{{define \"a\"}}{{template \"a\"}}{{end}}{{template \"a\"}}",
    ])
    func badGoTemplatesAreErrors(text: String) {
        #expect(throws: CommandError.self) { try GoTemplate(text).text(for: ["list": [1, 2]]) }
    }

    @Test(arguments: ["{.a", "{end}", "{\"a}", "{.a[}", "{.list[2]}", String(repeating: "{range .a}", count: 999)])
    func badJSONPathTemplatesAreErrors(text: String) {
        #expect(throws: CommandError.self) { try JSONPathTemplate(text).text(for: ["list": [1, 2]], asJSON: false) }
    }
}
