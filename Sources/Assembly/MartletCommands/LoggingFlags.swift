internal import ArgumentParser
internal import Logging

/// The log verbosity flags.
struct LoggingFlags: ParsableArguments {
    @Flag(name: .shortAndLong, help: "Increase log verbosity; give twice to log everything.")
    var verbose: Int

    /// Returns the program's logger, which writes one line per event to standard error.
    func logger() -> Logger {
        var logger = Logger(label: "martlet") { StreamLogHandler.standardError(label: $0) }
        logger.logLevel =
            switch self.verbose {
            case 0: .notice
            case 1: .info
            case 2: .debug
            default: .trace
            }
        return logger
    }
}
