internal import Bootstrap
internal import CommandLineTool

/// The program `martlet`: all it does is in `Bootstrap`. Through a link named `mctl` it is the client.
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
