internal import Core
internal import KubernetesAPI
internal import KubernetesClient
internal import Linux
internal import Wire

/// The Ingresses whose authentication services have failed, which HAProxy notes in a map in its memory.
struct AuthenticationFailures {
    /// The map from each guard's `subject` to the last status.
    static let file = "unanswered.map"
    private static let interval = Duration.seconds(10)

    let process: HAProxyProcess

    /// Records the failures as events, until cancelled.
    func report(to events: EventRecorder, clock: any WallClock) async {
        while (try? await clock.sleep(for: Self.interval)) != nil {
            // The driver reports it if HAProxy does not answer.
            for (ingress, message) in (try? await self.take()) ?? [] {
                events.record(ingress, .warning, reason: "AuthenticationUnavailable", message: message)
            }
        }
    }

    /// Returns the failures since the last call.
    func take() async throws -> [(ingress: CoreV1.ObjectReference, message: String)] {
        guard Files.exists("\(self.process.directory)/\(Self.file)") else { return [] }
        let answer = try await self.process.run(commands: ["show map \(Self.file)", "clear map \(Self.file)"])
        return answer.split(separator: "\n").compactMap { line in
            let words = line.split(separator: " ")
            guard words.count == 3 else { return nil }
            let names = words[1].split(separator: "/", maxSplits: 3, omittingEmptySubsequences: false).map(String.init)
            guard names.count == 4 else { return nil }
            let ingress = CoreV1.ObjectReference {
                $0.apiVersion = "networking.k8s.io/v1"
                $0.kind = "Ingress"
                $0.namespace = names[0]
                $0.name = names[1]
                $0.uid = names[2]
            }
            let cause =
                switch words[2] {
                case "503": "is unavailable or cannot be found (name a Service as NAME.NAMESPACE.svc)"
                case "504": "has not answered in time"
                default: "has failed with status \(words[2])"
                }
            return (ingress, "metadata.annotations[\(names[3])]: the service \(cause), so that requests get 500")
        }
    }
}
