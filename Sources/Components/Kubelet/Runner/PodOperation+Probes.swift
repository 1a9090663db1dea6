internal import Core
internal import KubernetesAPI
internal import RPC

/// Running probes.
extension PodOperation {
    func probe(_ name: String, id: String, kind: ProbeKind) async -> ProbeOutcome {
        guard let container = self.snapshot.container(name) else { return .error("no such container") }
        let probe: CoreV1.Probe?
        switch kind {
        case .startup: probe = container.startupProbe
        case .liveness: probe = container.livenessProbe
        case .readiness: probe = container.readinessProbe
        }
        guard let probe else { return .success }
        let timeout = Duration.seconds(Int64(max(1, probe.timeoutSeconds)))
        // The runtime reports a command's timeout only after it has killed the command.
        let slack = Duration.milliseconds(probe.handler.exec == nil ? 100 : 500)
        let timer = ProbeTimer(timeout: timeout, slack: slack, startedAt: self.context.clock.steady())
        let outcome = await self.run(probe.handler, of: container, id, timeout: timeout)
        return timer.judge(outcome, now: self.context.clock.steady())
    }

    private func run(
        _ handler: CoreV1.ProbeHandler,
        of container: CoreV1.Container,
        _ id: String,
        timeout: Duration
    ) async -> ProbeOutcome {
        let target = ProbeTarget(container: container, podIPs: self.snapshot.podIPs)
        if let exec = handler.exec { return await self.exec(exec.command, id: id, timeout: timeout) }
        if let action = handler.httpGet {
            guard let request = HTTPProbeRequest(action, target) else { return .error("invalid port") }
            let prober = HTTPProber(clock: self.context.clock, logger: self.context.logger)
            return await prober.run(request, timeout: timeout)
        }
        if let action = handler.tcpSocket {
            guard let port = target.port(action.port) else { return .error("invalid port") }
            return await TCPProber.run(host: target.host(action.host), port: port, timeout: timeout)
        }
        if let action = handler.grpc {
            guard (1...65_535).contains(action.port) else { return .error("invalid port") }
            return await GRPCProber(logger: self.context.logger).run(
                host: target.host(""),
                port: Int(action.port),
                service: action.service ?? "",
                timeout: timeout
            )
        }
        return .error("missing probe handler for \(self.pod.metadata.name):\(container.name)")
    }

    func count(_ outcome: ProbeOutcome, of kind: ProbeKind, _ container: String) {
        let pod = self.pod.metadata
        self.context.counters.probes.add(
            to: [container, pod.namespace, pod.name, pod.uid, kind.rawValue, outcome.metricResult]
        )
    }

    private func exec(_ command: [String], id: String, timeout: Duration) async -> ProbeOutcome {
        do throws(CRIError) {
            let result = try await self.cri.execSync(id, command, timeout: timeout)
            if result.exitCode == 0 { return .success }
            return .failure(String(decoding: (result.stdout + result.stderr).prefix(10 * 1024), as: UTF8.self))
        } catch {
            guard error.code == .deadlineExceeded else { return .error("\(error)") }
            let words = command.map { "\"\($0)\"" }.joined(separator: " ")
            return .failure("command timed out: [\(words)] timed out after \(DurationText.rounded(timeout))")
        }
    }
}
