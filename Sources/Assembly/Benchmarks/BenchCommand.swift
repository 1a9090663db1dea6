package import ArgumentParser

/// `martlet-bench`: measures on this machine what a build of `martlet` costs and how fast it is.
package struct BenchCommand: AsyncParsableCommand {
    package static let configuration = CommandConfiguration(
        commandName: "martlet-bench",
        abstract: "Measure what a build of martlet costs and how fast it is.",
        subcommands: [
            FootprintBenchCommand.self, StoreBenchCommand.self, APIBenchCommand.self, NodeBenchCommand.self,
            SoakBenchCommand.self, PauseBenchCommand.self, SchedulerBenchCommand.self, ScaleBenchCommand.self,
            ScriptBenchCommand.self,
        ],
        defaultSubcommand: ScriptBenchCommand.self
    )

    @OptionGroup var program: MeasuredProgram

    /// Made by the argument parser.
    package init() {}
}
