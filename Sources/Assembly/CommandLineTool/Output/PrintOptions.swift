internal import ArgumentParser

/// `-o` and the flags that go with it.
struct PrintOptions: ParsableArguments {
    @Option(
        name: .shortAndLong,
        help: "Output format: wide, yaml, json, name, jsonpath=…, go-template=… or custom-columns=…."
    ) var output: String?
    @Option(help: "The template for -o go-template or jsonpath.") var template: String?
    @Flag(help: "Print metadata.managedFields too, which is otherwise left out.") var showManagedFields = false

    func printer(default format: String? = nil) throws -> ObjectPrinter {
        var printer = ObjectPrinter(
            format: try OutputFormat(self.output ?? (self.template == nil ? format : nil), template: self.template)
        )
        printer.showsManagedFields = self.showManagedFields
        return printer
    }
}
