internal import Dispatch
internal import Glibc
internal import Linux
internal import ServiceLifecycle
internal import UnixSignals

extension Operator {
    /// Runs the operator as the whole program, and exits.
    ///
    /// | Arguments | Effect |
    /// |---|---|
    /// | none | Runs until SIGTERM or SIGINT. |
    /// | `crds` | Prints the definitions of ``customResources`` as YAML. |
    /// | `manifests IMAGE NAMESPACE` | Prints ``manifests(image:namespace:)`` as YAML. |
    ///
    /// The exit status is 1 after a failure, and 2 for other arguments. Work that ignores its cancellation gets four
    /// seconds, so that the process is gone before another can take over a lost Lease.
    public func main() async -> Never {
        let arguments = Array(CommandLine.arguments.dropFirst())
        do {
            switch (arguments.first ?? "", arguments.count) {
            case (_, 0):
                var service = self
                service.willStop = { self.exitSoon() }
                let signals: [UnixSignal] = [.sigterm, .sigint]
                try await ServiceGroup(services: [service], gracefulShutdownSignals: signals, logger: self.logger).run()
            case ("crds", 1):
                try Self.show(self.customResources.map { try $0.definition() })
            case ("manifests", 3):
                try Self.show(self.manifests(image: arguments[1], namespace: arguments[2]))
            default:
                StandardStream.write(Array(self.usage.utf8), to: STDERR_FILENO)
                exit(arguments == ["--help"] ? 0 : 2)
            }
        } catch {
            StandardStream.write(Array("\(self.name): \(error)\n".utf8), to: STDERR_FILENO)
            exit(1)
        }
        exit(0)
    }

    /// Uses a queue of its own, because blocking work may occupy the cooperative pool.
    private func exitSoon() {
        DispatchQueue(label: "exit").asyncAfter(deadline: .now() + .seconds(4)) {
            self.logger.error("exiting, although a controller's work has not ended after its cancellation")
            CurrentProcess.exit(1)
        }
    }

    private var usage: String {
        """
        Without arguments, \(self.name) runs against the cluster of the kubeconfig, or of its pod.

          crds                        Print its CustomResourceDefinitions.
          manifests IMAGE NAMESPACE   Print those, its permissions and its Deployment.

        """
    }

    private static func show(_ objects: [any KubernetesObject]) throws {
        let documents = try objects.map { "---\n" + YAMLWriter.text(try $0.encoded().applyConfiguration) }
        StandardStream.write(Array(documents.joined().utf8), to: STDOUT_FILENO)
    }
}
