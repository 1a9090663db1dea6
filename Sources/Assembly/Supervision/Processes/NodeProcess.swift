package import Logging
package import Reporting

/// One of the processes that the `ProcessSupervisor` has forked, as it sees itself.
package struct NodeProcess: Sendable {
    package let role: ProcessRole
    package let board: ProcessBoard
    package let console: Console
    package let logger: Logger

    package init(role: ProcessRole, board: ProcessBoard, console: Console, logger: Logger) {
        self.role = role
        self.board = board
        self.console = console
        self.logger = logger
    }
}
