import Testing

/// One cluster for several tests whose scripts do not disturb each other, so that it is started only once.
///
/// A suite keeps it in a static constant. The first test that asks for its output then runs all scripts in turn.
struct SharedCluster {
    private let scripts: [String]
    private let sections: Result<[String: String], any Error>

    /// Runs `start` on an `IsolatedMachine`, and then each script in a subshell of its own.
    init(start: String, scripts: [String]) {
        let numbered = scripts.enumerated().map { number, script in
            """
            (
            \(script)
            ) < /dev/null > $D/script-\(number).out 2>&1
            echo "== \(number)/"; sed 's,^== ,&\(number)/,' $D/script-\(number).out; echo

            """
        }
        self.scripts = scripts
        self.sections = Result { try IsolatedMachine.run(start + numbered.joined()) }
    }

    /// The sections that one of the scripts printed, by name.
    func output(of script: String) throws -> [String: String] {
        let number = try #require(self.scripts.firstIndex(of: script))
        let prefix = "\(number)/"
        let own = try self.sections.get().filter { $0.key.hasPrefix(prefix) }
        return Dictionary(uniqueKeysWithValues: own.map { (String($0.key.dropFirst(prefix.count)), $0.value) })
    }
}
