internal import ArgumentParser
internal import ClientSession
internal import KubernetesAPI
internal import Wire

/// The flags of `mctl debug`.
struct DebugOptions: ParsableArguments {
    @Flag(name: .long, help: "Give what follows -- to the container as arguments instead of as its command.")
    var argumentsOnly = false
    @Flag(name: .long, inversion: .prefixedNo, help: "Attach to the container; default: with -i.")
    var attach: Bool?
    @Option(name: [.short, .long], help: "The container's name.") var container = ""
    @Option(name: .long, help: "Leave the pod alone, and debug a copy that gets this name.") var copyTo = ""
    @Option(name: .long, help: "A file with a partial container that is merged into the new one.") var custom = ""
    @Option(name: .long, help: "Environment variables: NAME=VALUE, separated by commas.") var env: [String] = []
    @Option(name: .long, help: "The container's image.") var image = ""
    @Option(name: .long, help: "The image's pull policy.") var imagePullPolicy = ""
    @Flag(name: .long, inversion: .prefixedNo, help: "Keep annotations in a copy.") var keepAnnotations = false
    @Flag(name: .long, inversion: .prefixedNo, help: "Keep init containers in a copy.") var keepInitContainers = true
    @Flag(name: .long, inversion: .prefixedNo, help: "Keep labels in a copy.") var keepLabels = false
    @Flag(name: .long, inversion: .prefixedNo, help: "Keep liveness probes in a copy.") var keepLiveness = false
    @Flag(name: .long, inversion: .prefixedNo, help: "Keep readiness probes in a copy.") var keepReadiness = false
    @Flag(name: .long, inversion: .prefixedNo, help: "Keep startup probes in a copy.") var keepStartup = false
    @Option(
        name: .long,
        help: "The container's privileges: restricted, baseline, general, netadmin, sysadmin or legacy."
    )
    var profile = "general"
    @Flag(name: [.short, .long], help: "Print nothing but the container's output.") var quiet = false
    @Flag(name: .long, help: "With --copy-to: delete the original.") var replace = false
    @Flag(name: .long, help: "With --copy-to: put the copy on the same node.") var sameNode = false
    @Option(name: .long, help: "With --copy-to: CONTAINER=IMAGE, separated by commas.") var setImage: [String] = []
    @Flag(name: .long, inversion: .prefixedNo, help: "With --copy-to: share the process namespace between containers.")
    var shareProcesses: Bool?
    @Flag(name: [.customShort("i"), .long], help: "Keep stdin open.") var stdin = false
    @Option(name: .long, help: "See the processes of this container.") var target = ""
    @Flag(name: [.customShort("t"), .long], help: "Allocate a terminal.") var tty = false

    var attaches: Bool { self.attach ?? self.stdin }

    /// - Throws: `CommandError` in kubectl's words for flags that do not go together.
    func check(command: [String], hasTargets: Bool, _ terminal: any OutputStreams) throws {
        if self.attach == true, self.image.isEmpty, self.container.isEmpty {
            throw CommandError(
                "you must specify --container or create a new container using --image in order to attach."
            )
        }
        try self.checkCopy(command)
        if !self.image.isEmpty, !self.image.isImageReference {
            throw CommandError("invalid image name \"\(self.image)\": invalid reference format")
        }
        guard hasTargets else { throw CommandError("NAME or filename is required for debug") }
        guard ["Always", "IfNotPresent", "Never", ""].contains(self.imagePullPolicy) else {
            throw CommandError("invalid image pull policy: \(self.imagePullPolicy)")
        }
        for (name, image) in try self.images where !image.isImageReference {
            throw CommandError("invalid image name \"\(image)\" for container \"\(name)\": invalid reference format")
        }
        if !self.target.isEmpty {
            guard self.copyTo.isEmpty else {
                throw CommandError("--target is incompatible with --copy-to. Use --share-processes instead.")
            }
            if !self.quiet {
                terminal.write(
                    "Targeting container \"\(self.target)\". If you don't see processes from this container it may be "
                        + "because the container runtime doesn't support this feature.\n"
                )
            }
        }
        guard !self.tty || self.stdin else {
            throw CommandError("-i/--stdin is required for containers with -t/--tty=true")
        }
        if self.profile == DebugProfile.legacy.rawValue {
            terminal.writeError(
                "--profile=legacy is deprecated and planned to be removed in v1.39. It is recommended to "
                    + "specify other profile, for example \"--profile=general\".\n"
            )
        }
    }

    private func checkCopy(_ command: [String]) throws {
        guard self.copyTo.isEmpty else {
            guard !self.image.isEmpty || !self.setImage.isEmpty || !command.isEmpty else {
                throw CommandError("you must specify --image, --set-image or command arguments.")
            }
            guard command.isEmpty || !self.container.isEmpty || !self.image.isEmpty else {
                throw CommandError("you must specify an existing container or a new image when specifying args.")
            }
            return
        }
        for (isGiven, name) in [
            (self.replace, "replace"), (self.sameNode, "same-node"), (!self.setImage.isEmpty, "set-image"),
        ] where isGiven {
            throw CommandError("--\(name) may only be used with --copy-to.")
        }
        guard !self.image.isEmpty else { throw CommandError("you must specify --image when not using --copy-to.") }
    }

    /// Images by container.
    var images: [(name: String, value: String)] { get throws { try Self.pairs(self.setImage, "set-image") } }

    var environment: [CoreV1.EnvVar] {
        get throws {
            try Self.pairs(self.env, "env").map { pair in
                CoreV1.EnvVar {
                    $0.name = pair.name
                    $0.value = pair.value
                }
            }
        }
    }

    private static func pairs(_ texts: [String], _ flag: String) throws -> [(name: String, value: String)] {
        try texts.flatMap { $0.split(separator: ",") }.map { item in
            guard let mark = item.firstIndex(of: "=") else {
                throw CommandError(
                    "invalid argument \"\(item)\" for \"--\(flag)\" flag: \(item) must be formatted as key=value\n"
                        + "See 'mctl debug --help' for usage."
                )
            }
            return (String(item[..<mark]), String(item[item.index(after: mark)...]))
        }
    }
}
