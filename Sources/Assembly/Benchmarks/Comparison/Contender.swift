internal import ArgumentParser

/// One of the programs that a benchmark compares, which is one column of its results. Scripts name further ones.
struct Contender: RawRepresentable, Hashable, ExpressibleByArgument, Sendable {
    static let martlet = Contender(rawValue: "martlet")
    /// An earlier build of Martlet.
    static let former = Contender(rawValue: "former")
    static let kubernetes = Contender(rawValue: "kubernetes")
    static let etcd = Contender(rawValue: "etcd")
    /// A server that the benchmark has not started.
    static let other = Contender(rawValue: "other")

    let rawValue: String
}

extension Contender: CustomStringConvertible {
    var description: String { self.rawValue }
}
