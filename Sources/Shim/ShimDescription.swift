internal import Linux
internal import Wire

/// The shim's `-info` response for containerd 2: its name and the OCI runtime's features.
enum ShimDescription {
    static let name = "io.containerd.martlet.v1"
    /// The OCI runtime's own JSON.
    private static let featuresType = "types.containerd.io/opencontainers/runtime-spec/1/features/Features"

    /// - Parameter input: the options from containerd's configuration, as they come with a container's creation.
    static func make(_ input: [UInt8]) throws(TaskError) -> ContainerdTypes.RuntimeInfo {
        guard let options = try? Google.AnyValue(protobuf: input) else {
            throw TaskError(.invalidArgument, "standard input holds no options")
        }
        let runtime = try OCIRuntime(try ShimOptions(options), namespace: "")
        let outcome = try? Child(path: runtime.program, arguments: ["features"]).run(silenceMilliseconds: 5_000)
        return ContainerdTypes.RuntimeInfo {
            $0.name = Self.name
            $0.version = ContainerdTypes.RuntimeVersion { $0.version = "0.1.0" }
            if !options.typeUrl.isEmpty { $0.options = options }
            // Older ones cannot tell.
            guard let outcome, outcome.status == 0 else { return }
            $0.features = Google.AnyValue {
                $0.typeUrl = Self.featuresType
                $0.value = outcome.output
            }
        }
    }
}
