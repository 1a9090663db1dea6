internal import ArgumentParser
internal import ClientSession

/// `mctl completion SHELL`. The scripts ask the program itself, so they never go out of date.
struct CompletionCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "completion",
        abstract: "Print the completion script for a shell."
    )

    enum Shell: String, CaseIterable, ExpressibleByArgument { case bash, fish, zsh }

    @Argument(help: "The shell.") var shell: Shell

    func run() async throws {
        let name = ClientProgram.name
        let ask = "\(ClientProgram.name) \(Completions.request)"
        let script =
            switch self.shell {
            // Users complete their aliases with the function of this name.
            case .bash:
                """
                __start_\(name)() {
                    local line=${COMP_LINE:0:COMP_POINT} words found
                    read -ra words <<< "$line"
                    [[ $line != *' ' ]] || words+=('')
                    # Bash replaces only what follows the last colon or equals sign.
                    local kept=${words[-1]%"${words[-1]##*[:=]}"}
                    COMPREPLY=()
                    while read -r found; do
                        COMPREPLY+=("$(printf %q "${found#"$kept"}")")
                    done < <(\(ask) "${words[@]:1}" 2>/dev/null)
                }
                complete -o default -F __start_\(name) \(name)
                """
            case .fish: "complete -c \(name) -a '(\(ask) (commandline -opc)[2..] (commandline -ct) 2>/dev/null)'"
            case .zsh:
                """
                #compdef \(name)
                _\(name)() { compadd -- ${(f)"$(\(ask) "${(@)words[2,CURRENT]}" 2>/dev/null)"} || _files }
                if [ "$funcstack[1]" = _\(name) ]; then _\(name); else compdef _\(name) \(name); fi
                """
            }
        StandardTerminal().write(lines: [script])
    }
}
