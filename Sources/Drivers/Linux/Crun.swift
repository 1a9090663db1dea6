/// The OCI runtime crun, for which both the runtime and the shim take precautions.
package enum Crun {
    /// True if the program at this path counts as crun: its file name begins with that word, as in `crun-1.21`.
    package static func matches(_ path: String) -> Bool { path.split(separator: "/").last?.hasPrefix("crun") == true }
}
