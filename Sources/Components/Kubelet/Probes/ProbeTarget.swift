internal import Core
internal import KubernetesAPI

/// The target of a container's probes and hooks.
struct ProbeTarget: Sendable {
    let container: CoreV1.Container
    let podIPs: [String]

    /// Returns the number of a port that may be given by its name.
    /// - Throws: with Kubernetes' words, for a name that the container does not have or a number out of range.
    func port(_ port: IntStr.IntOrString) throws(OperationError) -> Int {
        guard port.isString else { return try Self.valid(port.intVal) }
        let named = self.container.ports.first { $0.name == port.strVal }
        guard let number = named?.containerPort ?? Int32(port.strVal) else {
            throw OperationError("strconv.Atoi: parsing \(GoSyntax.quoted(port.strVal)): invalid syntax")
        }
        return try Self.valid(number)
    }

    static func valid(_ port: Int32) throws(OperationError) -> Int {
        guard (1...65_535).contains(port) else { throw OperationError("invalid port number: \(port)") }
        return Int(port)
    }

    /// Returns a probe's command with `$(VAR)` expanded. As in Kubernetes, only the `value`s of `env` are used, as they
    /// are written, so a variable with `valueFrom` is empty.
    func command(_ action: CoreV1.ExecAction) throws(OperationError) -> [String] {
        let values = Dictionary(self.container.env.map { ($0.name, $0.value) }) { _, last in last }
        var expansion = VariableExpansion(bytesMax: VariableExpansion.processBytesMax)
        var command: [String] = []
        do throws(StartFailure) {
            for word in action.command { command.append(try expansion.expand(word, in: "the command") { values[$0] }) }
        } catch {
            throw OperationError(error.message)
        }
        return command
    }

    /// Returns the host to probe: the configured one, or else the pod's IP.
    func host(_ wish: String) -> String { wish.isEmpty ? self.podIPs.first ?? "127.0.0.1" : wish }
}
