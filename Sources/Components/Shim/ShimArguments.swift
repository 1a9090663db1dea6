/// The shim's command line, as containerd spells it: `-namespace k8s.io -id X -address /run/… start`.
struct ShimArguments: Equatable {
    /// The shim's subcommand.
    enum Command: Equatable {
        /// Starts the pod's shim, or finds it, and prints its address.
        case start
        /// Cleans up after a shim that has died.
        case delete
        /// Keeps the log of one container whose shim is another program; see `LogCopier`.
        case log
        /// `hold` starts the first process of the pod's PID namespace, and `held` is that process; see `ProcessHolder`.
        case hold, held
        /// `version` describes the shim for people, and `info` for containerd.
        case version, info
    }

    var command: Command
    var namespace = "default"
    var id = ""
    /// The instance of containerd or Martlet.
    var address = ""
    var bundle = ""
    /// The colon-separated files of the namespaces that `hold` joins.
    var join = ""
    /// The inputs and outputs of the `log` command.
    var log = Log()

    /// The named pipes of a container's output, the path of its log, and its attach socket.
    struct Log: Equatable {
        var output = ""
        /// The stderr pipe; empty with a terminal.
        var error = ""
        var path = ""
        var attach = ""
    }

    /// Options with one or two dashes, with the value behind `=` or in the next word; unknown ones are refused.
    init(_ words: some Collection<String>) throws(TaskError) {
        var rest = Array(words)[...]
        var command: Command?
        while let word = rest.popFirst() {
            guard word.hasPrefix("-") else {
                switch word {
                case "start": command = .start
                case "delete": command = .delete
                case "log": command = .log
                case "hold": command = .hold
                case "held": command = .held
                default: throw TaskError(.invalidArgument, "unknown command \(word)")
                }
                continue
            }
            let parts = word.drop { $0 == "-" }.split(separator: "=", maxSplits: 1)
            let name = parts.first ?? ""
            switch name {
            case "v", "version": command = .version
            case "info": command = .info
            case "debug": break
            case "namespace", "id", "address", "bundle", "publish-binary", "socket", "stdout", "stderr", "log-path",
                "attach", "join":
                guard let value = parts.count > 1 ? String(parts[1]) : rest.popFirst() else {
                    throw TaskError(.invalidArgument, "option -\(name) needs a value")
                }
                switch name {
                case "namespace": self.namespace = value
                case "id": self.id = value
                case "address": self.address = value
                case "bundle": self.bundle = value
                case "stdout": self.log.output = value
                case "stderr": self.log.error = value
                case "log-path": self.log.path = value
                case "attach": self.log.attach = value
                case "join": self.join = value
                default: break
                }
            default: throw TaskError(.invalidArgument, "unknown option \(word)")
            }
        }
        guard let command else { throw TaskError(.invalidArgument, "usage: [options] start|delete|log|hold") }
        guard [.version, .info, .held].contains(command) || !self.id.isEmpty else {
            throw TaskError(.invalidArgument, "option -id is missing")
        }
        guard command != .log || ![self.log.output, self.log.path, self.log.attach].contains("") else {
            throw TaskError(.invalidArgument, "log needs -stdout, -log-path and -attach")
        }
        self.command = command
    }
}
