internal import CCommit
internal import CommandLineTool
internal import Hosting
internal import Jail
internal import MartletCommands
internal import Runtime
internal import Supervision

/// The program `martlet`: all it does is in `MartletCommands`. Linked as `mctl` or `kubectl`, or with one of these as
/// its first argument, it is the client.
@main
struct Martlet {
    static func main() {
        let words = CommandLine.arguments
        WorkerProgram.runIfAsked(by: words)
        BundleStore.offerOwnBundle(isExpected: martlet_is_released() != 0)
        JailLauncher.runIfAsked(by: words)
        ProgramVersion.record(commit: String(cString: martlet_commit()))
        if MctlCommand.names.contains(String(words.first?.split(separator: "/").last ?? "")) {
            AsyncMain.run { await MctlCommand.run(commandLine: words) }
        } else if MctlCommand.names.contains(words.dropFirst().first ?? "") {
            AsyncMain.run { await MctlCommand.run(commandLine: Array(words.dropFirst())) }
        } else {
            MartletCommand.start()
        }
    }
}
