/// The OCI platform of an image variant.
package struct ImagePlatform: Codable, Hashable, Sendable, CustomStringConvertible {
    package var architecture: String
    package var os: String
    package var variant: String?

    /// True if an image for this platform runs on `machine`. Attestations have the platform `unknown/unknown`.
    func runs(on machine: ImagePlatform) -> Bool { self.rank(on: machine) != nil }

    /// The place of this platform among those that run on `machine`, 0 for the best; nil if it does not run there.
    ///
    /// As in containerd, variants for newer processors are never chosen, and those of 32 bits only as a last resort.
    func rank(on machine: ImagePlatform) -> Int? {
        let fallbacks = ["amd64": ["386"], "arm64": ["arm/v8", "arm/v7", "arm/v6", "arm/v5"]]
        guard self.os.lowercased() == machine.os else { return nil }
        return ([machine.processor] + fallbacks[machine.processor, default: []]).firstIndex(of: self.processor)
    }

    /// Architecture and variant in their usual spelling, without the variant that every such processor has.
    private var processor: String {
        let given = self.architecture.lowercased()
        let spelled = self.variant?.lowercased() ?? ""
        let aliases = ["x86_64": "amd64", "x86-64": "amd64", "aarch64": "arm64", "i386": "386"]
        let architecture = aliases[given] ?? given
        let variant = spelled.isEmpty || spelled.hasPrefix("v") ? spelled : "v" + spelled
        let name = variant.isEmpty ? architecture : "\(architecture)/\(variant)"
        return ["amd64/v1": "amd64", "arm64/v8": "arm64", "arm64/v8.0": "arm64", "arm": "arm/v7"][name] ?? name
    }

    /// As in `linux/arm64/v8`.
    package var description: String {
        [self.os, self.architecture, self.variant].compactMap { $0 }.joined(separator: "/")
    }

    /// The platform that this program was built for.
    package static var current: ImagePlatform {
        #if arch(arm64)
            ImagePlatform(architecture: "arm64", os: "linux", variant: "v8")
        #else
            ImagePlatform(architecture: "amd64", os: "linux")
        #endif
    }
}
