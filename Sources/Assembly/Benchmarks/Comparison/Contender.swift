internal import ArgumentParser

/// One of the things that a benchmark compares, which is one column of its results.
enum Contender: String, CaseIterable, ExpressibleByArgument, Sendable {
    case kubernetes
    /// A server that the benchmark has not started.
    case other
    /// An earlier build of Martlet.
    case former
    case martlet
}
