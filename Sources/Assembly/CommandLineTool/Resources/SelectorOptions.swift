internal import ArgumentParser
internal import ClientSession

/// The flags that choose objects without naming them.
struct SelectorOptions: ParsableArguments {
    @Option(name: [.customShort("l"), .long], help: "A label selector, such as app=web.") var selector = ""
    @Option(help: "A field selector, such as metadata.name=web.") var fieldSelector = ""
    @Flag(help: "Select all objects of the type in the namespace.") var all = false
    @Flag(name: [.customShort("A"), .long], help: "Select from all namespaces.") var allNamespaces = false

    var values: ObjectSelection.Selectors {
        ObjectSelection.Selectors(
            labels: self.selector,
            fields: self.fieldSelector,
            all: self.all,
            allNamespaces: self.allNamespaces
        )
    }
}
