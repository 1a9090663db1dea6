internal import Linux
internal import Reporting

/// A problem that a preflight check has found.
struct PreflightProblem {
    var what: String
    /// The command that installs a missing program; nil if `what` says what to do.
    private var command: String?

    init(_ what: String) { self.what = what }

    /// Makes a problem that is solved by installing the package of a program, unless that is nil.
    init(_ what: String, installing program: String?) {
        self.init(what)
        guard let missing = program.map({ MissingProgram($0) }) else { return }
        self.command = missing.command
        if self.command == nil { self.what += ": \(missing.remedy)" }
    }

    /// The problem and its remedy, on one line.
    var line: String { self.command.map { "\(self.what): run `\($0)`" } ?? self.what }

    var finding: Finding { Finding(.preflight, self.what, steps: self.command.map { [RemedyStep.run($0)] } ?? []) }
}
