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
        do throws(OperationError) {
            return try await self.run(probe.handler, of: container, id, timeout: probe.timeout)
        } catch {
            return .error("\(error)")
        }
    }

    private func run(
        _ handler: CoreV1.ProbeHandler,
        of container: CoreV1.Container,
        _ id: String,
        timeout: Duration
    ) async throws(OperationError) -> ProbeOutcome {
        let target = ProbeTarget(container: container, podIPs: self.snapshot.podIPs)
        if let exec = handler.exec { return await self.exec(try target.command(exec), id: id, timeout: timeout) }
        if let action = handler.httpGet {
            let prober = HTTPProber(clock: self.context.clock, logger: self.context.logger)
            return await prober.run(try HTTPProbeRequest(action, target), timeout: timeout)
        }
        if let action = handler.tcpSocket {
            let port = try target.port(action.port)
            return await TCPProber.run(host: target.host(action.host), port: port, timeout: timeout)
        }
        if let action = handler.grpc {
            return await GRPCProber(logger: self.context.logger).run(
                host: target.host(""),
                port: try ProbeTarget.valid(action.port),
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
            let words = GoSyntax.quoted(command.joined(separator: " "))
            return .timeout("command timed out: \(words) timed out after \(DurationText.rounded(timeout))")
        }
    }
}
