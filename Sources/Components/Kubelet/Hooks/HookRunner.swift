internal import Core
internal import KubernetesAPI

/// Runs a container's lifecycle hooks.
struct HookRunner {
    let context: KubeletContext
    let podIPs: [String]

    /// The default timeout of a lifecycle hook.
    private static let timeoutDefault = Duration.seconds(30)

    func run(
        _ hook: CoreV1.LifecycleHandler,
        of container: CoreV1.Container,
        id: String,
        timeout: Duration?
    ) async -> Result<Void, OperationError> {
        if let exec = hook.exec { return await self.exec(exec.command, id: id, timeout: timeout ?? .zero) }
        if let action = hook.httpGet {
            let target = ProbeTarget(container: container, podIPs: self.podIPs)
            return await self.get(action, from: target, timeout: timeout ?? Self.timeoutDefault)
        }
        if let sleep = hook.sleep {
            let duration = Duration.wished(seconds: sleep.seconds)
            try? await self.context.clock.sleep(for: timeout.map { min($0, duration) } ?? duration)
            return .success(())
        }
        // The API allows a `tcpSocket` handler, but it was never supported as a hook.
        return .failure(OperationError("invalid handler"))
    }

    /// Runs an HTTP hook. Any response counts as success, whatever its status code.
    private func get(
        _ action: CoreV1.HTTPGetAction,
        from target: ProbeTarget,
        timeout: Duration
    ) async -> Result<Void, OperationError> {
        guard let request = HTTPProbeRequest(action, target, sender: "lifecycle") else {
            return .failure(OperationError("cannot resolve the lifecycle hook's port"))
        }
        switch await HTTPProber(clock: self.context.clock, logger: self.context.logger).ask(request, timeout: timeout) {
        case .status: return .success(())
        case .failure(let text), .error(let text): return .failure(OperationError(text))
        }
    }

    private func exec(_ command: [String], id: String, timeout: Duration) async -> Result<Void, OperationError> {
        do throws(CRIError) {
            let result = try await self.context.cri.execSync(id, command, timeout: timeout)
            guard result.exitCode == 0 else {
                let output = String(decoding: result.stdout + result.stderr, as: UTF8.self)
                return .failure(OperationError("command exited with \(result.exitCode): \(output)"))
            }
            return .success(())
        } catch {
            return .failure(OperationError("\(error)"))
        }
    }
}
