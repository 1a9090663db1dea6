internal import Core
internal import Logging

/// All parts of the runtime. Each depends only on parts that are created before it. Requests come from `CRIService`,
/// which handles the wire protocol.
final class RuntimeEngine: Sendable {
    let context: RuntimeContext
    let records: RecordStore
    let images: ImageStore
    let handlers: RuntimeHandlers
    let events: EventHub
    let tasks: ContainerTasks
    let monitor: ExitMonitor
    let networks: PodNetworks
    let containers: ContainerManager
    let sandboxes: SandboxManager
    let factory: ContainerFactory
    let sessions: ContainerSessions
    let collector: StatsCollector
    let verbose: VerboseInfo
    let recovery: RuntimeRecovery

    init(_ configuration: RuntimeConfiguration, clock: any WallClock = SystemWallClock(), logger: Logger) throws {
        let context = try RuntimeContext(configuration, clock: clock, logger: logger)
        let records = try RecordStore(paths: context.paths)
        try context.paths.restrict()
        self.context = context
        self.records = records
        self.images = try ImageStore(directory: context.paths.images, clock: context.clock, logger: logger)
        let others = RuntimeHandlers.installed.merging(configuration.handlers) { _, configured in configured }
        self.handlers = RuntimeHandlers(try OCIRuntimeChoice(configuration), others: others)
        let shims = ShimTable(
            program: try configuration.foreignShimPath ?? configuration.findShim(),
            isForeign: configuration.usesForeignShim,
            paths: context.paths,
            instance: configuration.address,
            clock: context.clock
        )
        let operations = KeyedLock()
        self.events = EventHub(records: records, clock: context.clock)
        self.tasks = ContainerTasks(context: context, records: records, shims: shims, handlers: self.handlers)
        self.monitor = ExitMonitor(
            context: context,
            records: records,
            shims: shims,
            operations: operations,
            events: self.events,
            tasks: self.tasks
        )
        let namespaces = SandboxNamespaces(context: context)
        self.networks = PodNetworks(context: context, records: records, operations: operations, monitor: self.monitor)
        self.containers = ContainerManager(
            context: context,
            records: records,
            shims: shims,
            operations: operations,
            events: self.events,
            tasks: self.tasks,
            monitor: self.monitor
        )
        self.sandboxes = SandboxManager(
            context: context,
            records: records,
            shims: shims,
            handlers: self.handlers,
            operations: operations,
            events: self.events,
            tasks: self.tasks,
            monitor: self.monitor,
            namespaces: namespaces,
            networks: self.networks,
            containers: self.containers
        )
        self.factory = ContainerFactory(
            context: context,
            records: records,
            images: self.images,
            shims: shims,
            operations: operations,
            events: self.events,
            tasks: self.tasks,
            monitor: self.monitor,
            namespaces: namespaces
        )
        self.sessions = ContainerSessions(context: context, records: records, shims: shims)
        self.collector = StatsCollector(context: context, records: records)
        self.verbose = VerboseInfo(
            context: context,
            records: records,
            images: self.images,
            shims: shims,
            namespaces: namespaces
        )
        self.recovery = RuntimeRecovery(
            context: context,
            records: records,
            images: self.images,
            shims: shims,
            operations: operations,
            tasks: self.tasks,
            monitor: self.monitor,
            namespaces: namespaces,
            sandboxes: self.sandboxes
        )
    }
}
