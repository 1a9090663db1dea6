internal import Linux

/// One container of the pod: its bundle, its processes, and how the OCI runtime is called for it.
final class TaskContainer {
    /// The limit on `lateOutputs`, each of which takes one of the shim's descriptors.
    private static let lateOutputsMax = 256

    let id: String
    let bundle: String
    let runtime: OCIRuntime
    let root: RootFilesystem
    /// The first process.
    let initial: TaskProcess
    /// The processes that were added, by the id the caller gave.
    var added: [String: TaskProcess] = [:]
    /// The container's cgroup; nil until the first process exists.
    var group: ControlGroup?
    /// Nil on a node with cgroups, where the OCI runtime finds the processes.
    var mounts: ContainerMounts?
    /// Delete is under way: a second one must not start.
    var isDeleting = false
    /// The readers of the pipes that deleted processes have left to programs in the background.
    private var lateOutputs: [Relay] = []

    init(id: String, bundle: String, runtime: OCIRuntime, root: RootFilesystem, initial: TaskProcess) {
        self.id = id
        self.bundle = bundle
        self.runtime = runtime
        self.root = root
        self.initial = initial
    }

    /// The process that a request names; the first when it names none.
    func process(_ execID: String) throws(TaskError) -> TaskProcess {
        if execID.isEmpty { return self.initial }
        guard let process = self.added[execID] else { throw TaskError(.notFound, "exec \(execID) not found") }
        return process
    }

    /// Forgets an added process that has ended, or has never started.
    func remove(_ process: TaskProcess) {
        self.added[process.execID] = nil
        self.lateOutputs.removeAll { !$0.isOpen }
        self.lateOutputs += process.streams?.closeAndDiscardLateOutput() ?? []
        while self.lateOutputs.count > Self.lateOutputsMax { self.lateOutputs.removeLast().close() }
    }

    /// Closes the streams of all processes.
    func closeStreams() {
        for process in [self.initial] + Array(self.added.values) { process.streams?.close() }
        for relay in self.lateOutputs { relay.close() }
        self.lateOutputs = []
    }

    /// A file of the bundle that belongs to a process.
    func path(_ process: TaskProcess, _ name: String) -> String {
        process.execID.isEmpty ? "\(self.bundle)/init.\(name)" : "\(self.bundle)/\(process.execID).\(name)"
    }
}
