internal import Cluster
internal import CommandLineTool
internal import MartletCommands

/// The program `martlet`: all it does is in `MartletCommands`. Linked as `mctl` or `kubectl` it is the client.
@main
struct Martlet {
    static func main() {
        if MctlCommand.names.contains(String(CommandLine.arguments.first?.split(separator: "/").last ?? "")) {
            AsyncMain.run { await MctlCommand.run(commandLine: CommandLine.arguments) }
        } else {
            MartletCommand.start()
        }
    }
}
