internal import ArgumentParser

/// The flags of commands that have streams to and from a container.
struct PodStreamOptions: ParsableArguments {
    @Option(name: [.short, .long], help: "The container; default: the pod's default or first one.")
    var container: String?
    @Flag(name: [.customShort("i"), .long], help: "Send your input to the container.") var stdin = false
    @Flag(name: [.customShort("t"), .long], help: "Use a terminal, as an interactive shell needs.") var tty = false
    @Flag(name: [.short, .long], help: "Print nothing but the container's output.") var quiet = false
}
