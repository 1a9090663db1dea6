/// The accepted listeners at one address, with which further ones must not conflict.
struct ListenerConflicts {
    private var byHost: [String: [HostPattern: GatewayListener]] = [:]
    /// The listeners of a port have one protocol, so that the first stands for all.
    private var first: [String: GatewayListener] = [:]

    mutating func add(_ listeners: ArraySlice<GatewayListener>) {
        for listener in listeners where listener.isAccepted {
            self.byHost[listener.portName, default: [:]][listener.host] = listener
            self.first[listener.portName] = self.first[listener.portName] ?? listener
        }
    }

    /// The conflict of a listener with one that has been added.
    func conflict(of listener: GatewayListener) -> FieldProblem? {
        let rivals = [self.byHost[listener.portName]?[listener.host], self.first[listener.portName]]
        return rivals.compactMap { $0.flatMap(listener.conflict) }.first
    }
}
