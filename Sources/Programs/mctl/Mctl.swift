internal import CommandLineTool

@main
struct Mctl {
    static func main() async {
        await MctlCommand.run(commandLine: CommandLine.arguments)
    }
}
