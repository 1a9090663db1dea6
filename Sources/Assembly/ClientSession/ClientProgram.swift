/// The running program.
package enum ClientProgram {
    /// The name for help and messages, which is `kubectl` behind a link of that name.
    package static let name = CommandLine.arguments.first?.split(separator: "/").last == "kubectl" ? "kubectl" : "mctl"
}
