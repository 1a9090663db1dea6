internal import ArgumentParser
internal import Logging
internal import Logs

/// The log verbosity flags.
struct LoggingFlags: ParsableArguments {
    @Flag(name: .shortAndLong, help: "Increase log verbosity; give twice for debug, and three times for everything.")
    var verbose: Int

    /// Returns the program's logger, which writes one line per event to standard error.
    func logger(component: String = "martlet", format: LogFormat = .text) -> Logger {
        let levels: [Logger.Level] = [.notice, .info, .debug, .trace]
        return LogSink(format: format).logger(component: component, level: levels[min(self.verbose, levels.count - 1)])
    }
}

/// The log flags of a component that runs alone.
struct ComponentLoggingFlags: ParsableArguments {
    @OptionGroup var verbosity: LoggingFlags

    @Option(
        help: ArgumentHelp("Format of the log: text, which is the default, or json.", valueName: "format"),
        transform: Self.format
    )
    var loggingFormat: LogFormat?

    /// Returns the component's logger.
    func logger(component: String) -> Logger {
        self.verbosity.logger(component: component, format: self.loggingFormat ?? .text)
    }

    private static func format(_ name: String) throws -> LogFormat {
        guard let format = LogFormat(rawValue: name) else { throw ValidationError("it is neither text nor json") }
        return format
    }
}
