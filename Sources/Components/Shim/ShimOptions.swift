internal import Linux
internal import Wire

/// The caller's options for the OCI runtime.
struct ShimOptions: Equatable {
    /// Its name or path; empty: the usual one.
    var binary = ""
    var root = ""
    var systemdCgroup = false

    init() {}

    /// From runc's own options, as Martlet sends them, or from the options that containerd has in its configuration: it
    /// passes their text on (`SystemdCgroup = true`), or the path of a file with it. Anything else means the defaults.
    init(_ options: Google.AnyValue) throws(TaskError) {
        do throws(WireError) {
            switch options.typeUrl {
            case "containerd.runc.v1.Options":
                let given = try RuncOptions.Options(protobuf: options.value)
                (self.binary, self.root, self.systemdCgroup) = (given.binaryName, given.root, given.systemdCgroup)
            case "runtimeoptions.v1.Options":
                let given = try RuntimeOptions.Options(protobuf: options.value)
                let file = given.configPath.isEmpty ? nil : Files.line(given.configPath)
                self.read(file ?? String(decoding: given.configBody, as: UTF8.self))
            default: break
            }
        } catch {
            throw TaskError(.invalidArgument, "options are not of type \(options.typeUrl)")
        }
    }

    /// Lines of `Name = value`, as far as they matter here: a reader of all TOML would be most of the shim.
    mutating func read(_ text: String) {
        for line in text.split(separator: "\n") {
            let parts = line.split(separator: "=", maxSplits: 1)
            guard parts.count == 2 else { continue }
            let value = parts[1].drop { $0 == " " }
            let quoted = String(value.drop { $0 != "\"" && $0 != "'" }.dropFirst().prefix { $0 != "\"" && $0 != "'" })
            switch parts[0].filter({ $0 != " " && $0 != "\t" }) {
            case "BinaryName": self.binary = quoted
            case "Root": self.root = quoted
            case "SystemdCgroup": self.systemdCgroup = value.hasPrefix("true")
            default: break
            }
        }
    }
}
