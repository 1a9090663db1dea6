internal import ArgumentParser
internal import ClientSession
internal import KubernetesAPI
internal import KubernetesClient

/// `mctl logs POD [-c CONTAINER] [-f]`, also of a workload's pods or of those that a selector matches.
struct LogsCommand: SessionCommand {
    static let configuration = CommandConfiguration(
        commandName: "logs",
        abstract: "Print the logs of containers.",
        discussion:
            """
            Several logs are merged in time order. With -f, pods and containers that start later are followed too. \
            ingress/NAME and httproute/NAME print that object's access log, and ingressclass/martlet all of it.
            """
    )

    @OptionGroup(title: "Connection") var global: GlobalOptions
    @OptionGroup var wait: PodWaitOptions
    @Argument(help: "POD or TYPE/NAME") var target: String?
    @Argument(help: "The container's name.") var containerArgument: String?
    @Option(name: .shortAndLong, help: "The container whose log to read.") var container: String?
    @Option(name: [.customShort("l"), .long], help: "A label selector for the pods.") var selector = ""
    @Flag(help: "Include every container of each pod.") var allContainers = false
    @Flag(help: "Include every pod of a workload.") var allPods = false
    @Flag(help: "Begin each line with its pod and container, as merged logs on a terminal do.") var prefix = false
    @Flag(help: "Succeed even if some of several logs cannot be read.") var ignoreErrors = false
    @Option(help: "Maximum number of logs to follow at a time.") var maxLogRequests = 100
    @Flag(name: .shortAndLong, help: "Stream the logs.") var follow = false
    @Flag(name: .shortAndLong, help: "The logs of the container's previous instance.") var previous = false
    @Flag(help: "Begin each line with the time at which it was written.") var timestamps = false
    @Option(help: "Number of recent lines of each log; -1 for all. By default all, or 10 with a selector.") var tail:
        Int?
    @Option(help: "Go back only this far, such as 10m.") var since: DurationArgument?
    @Option(help: "Only logs after a time (RFC 3339).") var sinceTime: String?
    @Option(help: "Maximum bytes of a single log.") var limitBytes: Int?

    func run(_ session: Session) async throws {
        guard (self.target == nil) != self.selector.isEmpty else {
            throw CommandError.usage("give either a POD, a TYPE/NAME or a selector (-l)", of: "logs")
        }
        let chosen = self.container ?? self.containerArgument
        guard chosen == nil || !self.allContainers else {
            throw CommandError("--all-containers=true should not be specified with container name \(chosen ?? "")")
        }
        if let name = self.target, let log = try await IngressLog(name, session: session) {
            guard chosen == nil, !self.previous, self.limitBytes == nil else {
                throw CommandError("an access log has no --container, --previous or --limit-bytes")
            }
            let logs = try self.merged(session, container: nil)
            return try await log.show(
                through: logs,
                tail: self.tail,
                follows: self.follow,
                ignoresErrors: self.ignoreErrors
            )
        }
        var scope = InformerScope(CoreV1.Pod.resource, namespace: session.namespace, labelSelector: self.selector)
        var single: CoreV1.Pod?
        if let name = self.target {
            let target = try await Self.find(name, session)
            let failure = "cannot get the logs from"
            if self.allPods, target.resource.kind != "Pod" {
                scope.labelSelector = try target.selector(failure)
            } else {
                let (pod, count) = try await target.pod(
                    for: .logs,
                    timeout: try self.wait.timeout(of: "logs"),
                    failure: failure,
                    session
                )
                if count > 1 { session.terminal.writeError("Found \(count) pods, using pod/\(pod.metadata.name)\n") }
                single = pod
            }
        }
        if let pod = single, !self.allContainers, !self.prefix {
            let name = try chosen ?? PodContainer.choose(nil, in: pod, quiet: false, session.terminal).name
            var request = APIRequest.stream("log", of: pod.key, container: name)
            request.query += try self.range() + [("follow", "\(self.follow)"), ("timestamps", "\(self.timestamps)")]
            try await session.printBody(of: request)
            return
        }
        guard self.limitBytes == nil else {
            throw CommandError("--limit-bytes works only for a single log without --prefix: use --tail")
        }
        let logs = try self.merged(session, container: chosen)
        var pods = single.map { [$0] } ?? []
        if single == nil {
            pods = try await session.client.list(
                namespace: session.namespace,
                ListOptions(labelSelector: scope.labelSelector)
            ).items
        }
        if pods.isEmpty { session.sayNothingFound(inNamespace: true) }
        let (positions, failures) = await logs.printPresent(of: pods)
        // A container that has not started yet is followed once it has.
        let lasting = failures.filter {
            !self.follow || ($0 as? StatusError)?.message.contains("waiting to start") != true
        }
        if !self.ignoreErrors { try lasting.throwAll() }
        for failure in failures { session.terminal.writeError(CommandError.describe(failure) + "\n") }
        if let single { scope.fieldSelector = "metadata.name=\(single.metadata.name)" }
        if self.follow, !self.previous { try await logs.follow(scope, from: positions) }
    }

    private func merged(_ session: Session, container: String?) throws -> MergedLogs {
        MergedLogs(
            session: session,
            range: try self.range(),
            container: container,
            takesAllContainers: self.allContainers,
            showsSource: self.prefix || self.allPods || TerminalStyle.output.isLive,
            showsTime: self.timestamps,
            streamsMax: self.maxLogRequests
        )
    }

    /// The parameters that choose the lines.
    private func range() throws -> [(name: String, value: String)] {
        guard self.since == nil || self.sinceTime == nil else {
            throw CommandError("at most one of `sinceTime` or `sinceSeconds` may be specified")
        }
        guard self.since?.value ?? .zero >= .zero else { throw CommandError("--since must be greater than 0") }
        let tail = self.tail ?? (self.selector.isEmpty ? -1 : 10)
        let seconds = self.since?.limit.map { ($0.nanoseconds - 1) / 1_000_000_000 + 1 }
        let parameters: [(String, String?)] = [
            ("previous", self.previous ? "true" : nil), ("tailLines", tail < 0 ? nil : String(tail)),
            ("limitBytes", self.limitBytes?.description), ("sinceSeconds", seconds?.description),
            ("sinceTime", self.sinceTime),
        ]
        return parameters.compactMap { name, value in value.map { (name, $0) } }
    }

    private static func find(_ name: String, _ session: Session) async throws -> PodTarget {
        do {
            return try await PodTarget(name, session)
        } catch let error as StatusError where error.isNotFound {
            throw CommandError("error from server (NotFound): \(error.message) in namespace \"\(session.namespace)\"")
        }
    }
}
