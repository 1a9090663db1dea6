internal import ArgumentParser
internal import Reporting
internal import Supervision

/// `martlet version`.
struct VersionCommand: ParsableCommand {
    static let configuration = CommandConfiguration(commandName: "version", abstract: "Print the version.")

    func run() {
        Console().line(ProgramVersion.text)
    }
}
