package import Logging
package import Reporting

/// One of the processes that the `ProcessSupervisor` has forked, as it sees itself.
package struct NodeProcess: Sendable {
    package let role: ProcessRole
    package let processTable: ProcessTable
    package let console: Console
    package let logger: Logger

    package init(role: ProcessRole, processTable: ProcessTable, console: Console, logger: Logger) {
        self.role = role
        self.processTable = processTable
        self.console = console
        self.logger = logger
    }
}
