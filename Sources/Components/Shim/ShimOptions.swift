internal import Linux

/// The caller's options for the OCI runtime.
struct ShimOptions: Equatable {
    /// The OCI runtime's name or path; empty for the default.
    var binary = ""
    var root = ""
    var systemdCgroup = false

    init() {}

    /// Decodes runc's options, as Martlet sends them, or the options from containerd's configuration, which come as
    /// text (`SystemdCgroup = true`) or as the path of a file. Any other type gives the defaults.
    init(_ options: Google.AnyValue) throws(TaskError) {
        do throws(WireError) {
            switch options.typeUrl {
            case "containerd.runc.v1.Options":
                let given = try RuncOptions.Options(protobuf: options.value)
                self.binary = given.binaryName
                self.root = given.root
                self.systemdCgroup = given.systemdCgroup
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

    /// Parses the `Name = value` lines that matter here. A full TOML parser would be most of the shim's size.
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
