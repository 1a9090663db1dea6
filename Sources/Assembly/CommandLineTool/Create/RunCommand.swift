internal import ArgumentParser
internal import ClientSession
internal import Core
internal import Documents
internal import KubernetesAPI
internal import KubernetesClient

/// `mctl run NAME --image IMAGE [-it] [--rm] [-- ARGUMENTS]`.
struct RunCommand: ChangingCommand {
    static let configuration = CommandConfiguration(commandName: "run", abstract: "Run an image in a new pod.")

    @OptionGroup(title: "Connection") var global: GlobalOptions
    @OptionGroup var changes: ChangeOptions
    @OptionGroup var printing: PrintOptions
    @OptionGroup var new: NewObjectOptions
    @OptionGroup var patch: OverrideOptions
    @OptionGroup var start: PodWaitOptions
    @OptionGroup var deletion: DeletionOptions
    @Argument(help: "The arguments of the image's command, after --.") var arguments: [String] = []
    @Option(help: "The image to run.") var image: String
    @Option(help: "Always, IfNotPresent or Never.") var imagePullPolicy = ""
    @Flag(help: "Take the arguments for the whole command.") var command = false
    @Option(help: "The restart policy: Always, OnFailure or Never.") var restart = "Always"
    @Option(help: "A variable as KEY=VALUE; may be repeated.") var env: [String] = []
    @Option(name: .shortAndLong, help: "The pod's labels; by default run=NAME.") var labels: String?
    @Option(help: "An annotation as KEY=VALUE; may be repeated.") var annotations: [String] = []
    @Option(help: "The port that the container exposes.") var port: Int32?
    @Flag(help: "Also create a Service for that port.") var expose = false
    @Flag(help: "Run the container with all privileges.") var privileged = false
    @Flag(name: [.customShort("i"), .long], help: "Attach, and send your input to the container.") var stdin = false
    @Flag(name: .shortAndLong, help: "Give the container a terminal.") var tty = false
    @Flag(inversion: .prefixedNo, help: "Attach to the container once it runs.") var attach: Bool?
    @Flag(help: "Keep the container's stdin open after detaching.") var leaveStdinOpen = false
    @Flag(help: "Delete the pod after detaching.") var rm = false
    @Flag(help: "With --rm, return only once the pod is gone.") var wait = false
    @Flag(name: .shortAndLong, help: "Only print the container's output.") var quiet = false

    private var attaches: Bool { self.attach ?? self.stdin }

    func run(_ session: Session) async throws {
        try self.check()
        let timeout = try self.start.timeout(of: "run")
        var writer = try self.writer(session, manager: "kubectl-run")
        var made = [Manifest]()
        var failures = [any Error]()
        await failures.collect {
            for object in try self.objects(session) {
                made.append(try await writer.create(generated: object, savesConfig: self.new.saveConfig))
            }
            for object in made where !self.attaches { try writer.report(object, "created", isTyped: true) }
            if self.attaches { try await self.accompany(made[0], timeout: timeout, session) }
        }
        for object in made where self.rm {
            if !self.quiet { session.terminal.write(lines: [object.deletionReport()]) }
            await failures.collect { try await writer.delete(object, as: self.deletion, waits: self.wait) }
        }
        if let failure = failures.first { throw failure }
    }

    private func check() throws {
        _ = try self.deletion.json()
        let rules = [
            Self.rule("restart policy", self.restart, among: ["Always", "OnFailure", "Never"]),
            Self.rule("image pull policy", self.imagePullPolicy.nonEmpty, among: ["Always", "IfNotPresent", "Never"]),
            (!self.image.isImageReference, "invalid image name \"\(self.image)\": invalid reference format"),
            (self.tty && !self.stdin, "-i/--stdin is required for containers with -t/--tty=true"),
            (self.expose && self.port == nil, "--port must be set when exposing a service"),
            (self.rm && !self.attaches, "--rm should only be used for attached containers"),
            (self.attaches && self.changes.dryRun != .off, "a dry run has no container to attach to"),
        ]
        if let broken = rules.first(where: \.0) { throw CommandError(broken.1) }
    }

    /// Returns true if a value is given that is not a valid one, and the message for that case.
    private static func rule(_ subject: String, _ value: String?, among valid: [String]) -> (Bool, String) {
        guard let value, !valid.contains(value) else { return (false, "") }
        return (true, "invalid \(subject): \(value), valid values are: \(valid.joined(separator: ", "))")
    }

    /// The pod, and its Service if it is to have one.
    private func objects(_ session: Session) throws -> [Manifest] {
        let name = self.new.name
        var container = CoreV1.Container(name: name, image: self.image)
        container.imagePullPolicy = CoreV1.PullPolicy(rawValue: self.imagePullPolicy)
        container.stdin = self.stdin
        container.stdinOnce = self.stdin && !self.leaveStdinOpen
        container.tty = self.tty
        if self.command { container.command = self.arguments } else { container.args = self.arguments }
        container.env = try EnvironmentChange(self.env).apply(to: [])
        if let port { container.ports = [.init(containerPort: port)] }
        if self.privileged { container.securityContext = .init(privileged: true) }
        let labels = try (self.labels ?? "run=\(name)").parts(",").pairs(of: "--labels")
        let content = CoreV1.Pod(
            metadata: .init(labels: labels, annotations: try self.annotations.pairs(of: "--annotations")),
            spec: .init(containers: [container], restartPolicy: .init(rawValue: self.restart), dnsPolicy: .clusterFirst)
        )
        let pod = try self.patch.apply(to: Manifest(new: content, named: name, in: session))
        guard self.expose, let port else { return [pod] }
        let service = CoreV1.Service(
            metadata: .init(labels: self.labels == nil ? [:] : labels),
            spec: .init(ports: [.init(protocol: .tcp, port: port, targetPort: .init(port))], selector: labels)
        )
        return [pod, try Manifest(new: service, named: name, in: session)]
    }

    /// Attaches to the pod. If it is never restarted, its exit code becomes this command's.
    private func accompany(_ object: Manifest, timeout: Duration, _ session: Session) async throws {
        let pod = CoreV1.Pod(viewing: object.json)
        let name = try PodContainer.choose(nil, in: pod, quiet: true, session.terminal).name
        try await DebugAttachment(stdin: self.stdin, tty: self.tty, quiet: self.quiet, timeout: timeout).run(
            pod,
            container: name,
            session
        )
        guard self.restart == "Never", !self.leaveStdinOpen else { return }
        let feed = ObjectFeed(InformerScope(CoreV1.Pod.resource, object: object.key), client: session.client) {
            CoreV1.Pod(underlying: $0)
        }
        var end: CoreV1.ContainerStateTerminated?
        try await feed.wait(clock: SystemWallClock()) { change in
            guard let current = change.present.first else { throw CommandError("\(object.title) was deleted") }
            end = current.status.containerStatuses.first { $0.name == name }?.state.terminated
            return end != nil
        }
        guard let end, end.exitCode != 0 else { return }
        let message = "pod \(object.key) terminated (\(end.reason))" + (end.message.isEmpty ? "" : "\n" + end.message)
        throw CommandError(message, exitCode: end.exitCode, prefix: "")
    }
}
