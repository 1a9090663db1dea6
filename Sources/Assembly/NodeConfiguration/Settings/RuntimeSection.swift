internal import KubernetesAPI
internal import NodeState
package import Runtime
package import Settings

/// The settings of the container runtime.
package struct RuntimeSection: NodeBoundSection {
    @Setting(
        "CRI socket of a runtime to use instead of the built-in one: unix:///run/containerd/containerd.sock.",
        flag: "container-runtime-endpoint",
        rule: SettingRule { $0.trimmingPrefix("unix://").hasPrefix("/") ? nil : "is not unix:// and a path" }
    )
    package var endpoint: String?
    @Setting(
        "Directory of registry mirror configuration, laid out like containerd's certs.d.",
        flag: "registry-config-path",
        traits: .path,
        rule: .directory
    )
    var registryConfigPath = "/etc/martlet/certs.d"
    @Setting(
        "OCI runtime for the built-in runtime to use; by default crun where it works, and else runc.",
        flag: "oci-runtime",
        rule: SettingRule(Self.problem(withProgram:))
    )
    var ociRuntime: String?
    @Setting(
        "Further handlers for RuntimeClasses, each with the name or path of its OCI runtime, as in gvisor=runsc.",
        traits: .repeatable,
        rule: SettingRule(Self.problem(withHandlers:))
    )
    var handlers: [String: String] = [:]
    @Setting("Path of a containerd shim for the built-in runtime to use instead of its own.", traits: .file)
    var shim: String?
    @Setting(
        """
        Fetch images from other nodes: strict (only the tags of control planes and trusted workers count), auto \
        (any worker's tags count if the registry gives none), trusting (all nodes' tags come before the registry), \
        or none.
        """,
        flag: "image-sharing",
        scope: .cluster
    )
    package var imageSharing = ImageSharing.strict

    package func validate(_ problems: inout SettingProblems, in options: ClusterOptions) {
        guard options.externalRuntime != nil else { return }
        let builtIn: [any AnySetting] = [self.$ociRuntime, self.$handlers, self.$shim, self.$registryConfigPath]
        for setting in builtIn where setting.isChanged {
            problems.add(
                setting,
                "is for the built-in runtime: configure the one at \(self.$endpoint) in its own files"
            )
        }
    }

    private static func problem(withProgram program: String) -> String? {
        guard program.hasPrefix("/") || !program.isEmpty && !program.contains("/") else {
            return "must be a program's name or an absolute path"
        }
        let name = String(program.split(separator: "/").last ?? "")
        guard ["containerd", "crio", "docker", "dockerd", "podman"].contains(name) else { return nil }
        return "is not an OCI runtime like runc: a CRI runtime goes into runtime.endpoint"
    }

    private static func problem(withHandlers handlers: [String: String]) -> String? {
        handlers.compactMap { name, program in
            NameRules.dnsLabel(name).first.map { "has a handler that no RuntimeClass can name: \($0)" }
                ?? Self.problem(withProgram: program).map { "has a program for \(name) that \($0)" }
        }
        .min()
    }
}

extension ClusterOptions {
    /// The container runtime that takes the place of the built-in one, if any.
    package var externalRuntime: ExternalRuntime? {
        guard let path = self.runtime.endpoint?.trimmingPrefix("unix://") else { return nil }
        return path == ClusterLayout(self).runtimeSocket ? nil : ExternalRuntime(socket: String(path))
    }
}
