import Testing

/// The entry point of the tests in make's builds. Package.swift says why they have their own.
@main
enum TestMain {
    static func main() async { await __swiftPMEntryPoint() as Never }
}
