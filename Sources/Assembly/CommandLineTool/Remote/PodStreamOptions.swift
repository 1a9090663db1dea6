internal import ArgumentParser

/// The flags of commands that have streams to and from a container.
struct PodStreamOptions: ParsableArguments {
    @Option(name: [.short, .long], help: "The container; default: the pod's default or first one.")
    var container: String?
    @Flag(name: [.customShort("i"), .long], help: "Pass stdin to the container.") var stdin = false
    @Flag(name: [.customShort("t"), .long], help: "Stdin is a TTY.") var tty = false
    @Flag(name: [.short, .long], help: "Only print output from the remote session.") var quiet = false
}
