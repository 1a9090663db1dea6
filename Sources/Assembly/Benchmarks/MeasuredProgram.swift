internal import ArgumentParser
internal import Glibc
internal import Linux
internal import Synchronization

/// The `martlet` that the benchmarks start and measure: the one beside this program, unless the flag names another.
struct MeasuredProgram: ParsableArguments {
    private static let chosen = Mutex<String?>(nil)

    /// The path of `martlet-bench` itself.
    static var ownPath: String { Files.linkTarget("/proc/self/exe") ?? "" }

    /// The path of the program.
    static var path: String {
        Self.chosen.withLock { $0 } ?? Files.parent(Self.ownPath) + "/martlet"
    }

    @Option(help: "The martlet to measure, with its shim next to it; by default the one beside this program.")
    var martlet: String?

    /// Records the choice. The parser validates the root command's flags before it runs any subcommand.
    func validate() throws {
        guard let martlet else { return }
        guard access(martlet, X_OK) == 0 else { throw ValidationError("--martlet \(martlet) is not an executable") }
        Self.chosen.withLock { $0 = martlet }
    }
}
