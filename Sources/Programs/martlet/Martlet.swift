internal import Cluster
internal import CommandLineTool
internal import MartletCommands

/// The program `martlet`: all it does is in `MartletCommands`. Through a link named `mctl` it is the client.
@main
struct Martlet {
    static func main() {
        if CommandLine.arguments.first?.split(separator: "/").last == "mctl" {
            AsyncMain.run { await MctlCommand.run(commandLine: CommandLine.arguments) }
        } else {
            MartletCommand.start()
        }
    }
}
