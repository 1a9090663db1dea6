internal import ArgumentParser

/// `martlet-bench NAME`, for the benchmarks that scripts in `Tests/Benchmarks` measure with other programs, such as
/// curl, dnsperf or kubectl. `common.sh` there says what a script is given, and how it reports.
struct ScriptBenchCommand: AsyncParsableCommand {
    enum Name: String, CaseIterable, ExpressibleByArgument {
        case cli, client, cluster, develop, network, restore, scrape, tls, tunnel

        /// The scripts, which `--rows` chooses from.
        var scripts: [String] { self == .network ? ["services", "policy", "dns", "ingress", "wake"] : [self.rawValue] }
        /// True if the script is run once more for Kubernetes. Others start their peers beside Martlet.
        var hasKubernetesRun: Bool { self == .restore || self == .scrape }
        var usesKubernetes: Bool { self.hasKubernetesRun || self == .client || self == .develop }
        /// Most scripts take long to set up, and so repeat only their timed parts.
        var defaultRounds: Int { self == .tls ? 3 : 1 }
    }

    static let configuration = CommandConfiguration(
        commandName: "script",
        abstract: "Run one of the benchmarks that are scripts. The word `script` may be left out."
    )

    @Argument(help: "The benchmark.") var name: Name
    @OptionGroup var comparison: ComparisonOptions
    @OptionGroup var kubernetes: KubernetesOptions
    @Option(help: "Directory with the scripts.") var directory = "Tests/Benchmarks"

    func validate() throws {
        guard self.name.usesKubernetes || self.kubernetes.programs == nil else {
            throw ValidationError("\(self.name) does not take --kubernetes-programs")
        }
        guard self.name != .client || self.kubernetes.programs != nil else {
            throw ValidationError("client needs --kubernetes-programs")
        }
    }

    func run() async throws {
        let scripts = try self.comparison.choose(from: self.name.scripts, name: \.self)
        let contenders = (self.name.hasKubernetesRun ? self.kubernetes.contenders : []) + self.comparison.builds
        let schedule = self.comparison.schedule(of: contenders, defaultRounds: self.name.defaultRounds)
        try await self.comparison.record { recorder in
            for script in scripts {
                for (round, contender) in schedule {
                    try recorder.isolate(script, round: round, of: contender) {
                        try $0.run(script: "\(self.directory)/\(script).sh", variables: self.variables(for: contender))
                    }
                }
            }
        }
    }

    private func variables(for contender: Contender) -> [String] {
        [
            "CONTENDER=\(contender)",
            "M=\(self.comparison.program(of: contender) ?? MeasuredProgram.path)",
            "KUBERNETES=\(self.kubernetes.programs ?? "")",
        ]
    }
}
