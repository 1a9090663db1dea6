internal import ArgumentParser
internal import Benchmarks

/// The program `martlet-bench`: all it does is in `Benchmarks`. It is not part of the package.
@main
struct MartletBench {
    static func main() async { await BenchCommand.main() }
}
