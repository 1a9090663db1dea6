internal import Core
internal import KubernetesAPI
internal import Transport

/// Runs a container's lifecycle hooks.
struct HookRunner {
    let context: KubeletContext
    let podIPs: [String]
    /// Records an event about the pod.
    let record: (PodEvent) -> Void

    /// The timeout of an HTTP postStart hook, which has none in Kubernetes.
    private static let timeoutDefault = Duration.seconds(3600)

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
        var request: HTTPProbeRequest
        do throws(OperationError) {
            request = try HTTPProbeRequest(action, target, sender: "lifecycle")
        } catch {
            return .failure(error)
        }
        let prober = HTTPProber(clock: self.context.clock, logger: self.context.logger)
        guard case .failure(let failure) = await prober.ask(request, timeout: timeout) else { return .success(()) }
        guard failure.kind == .plainText else { return .failure(OperationError(failure.message)) }
        // Kubernetes once ignored the scheme of hooks, and still serves those that rely on it.
        request.isSecure = false
        request.head.headers.remove("authorization")
        guard case .success = await prober.ask(request, timeout: timeout) else {
            return .failure(OperationError(failure.message))
        }
        let text = "request to HTTPS lifecycle hook \(request.address) got HTTP response, retry with HTTP succeeded"
        self.record(.warning("LifecycleHTTPFallback", text))
        return .success(())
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
