extension CSIDrivers {
    /// The plugin registration handler for CSI drivers.
    var handler: PluginRegistry.Handler {
        PluginRegistry.Handler(
            type: "CSIPlugin",
            add: { info, socket in
                let versions = info.supportedVersions
                // Drivers of version 0 spoke another protocol.
                guard versions.contains(where: { Self.major($0) == 1 }) else {
                    throw OperationError(
                        "no supported version found for driver \(info.name): it has"
                            + " [\(versions.joined(separator: " "))], must have 1.x.y"
                    )
                }
                try await self.add(info.name, socket: socket)
            },
            remove: { name, _ in await self.remove(name) }
        )
    }

    private static func major(_ version: String) -> Int? {
        let digits = version.hasPrefix("v") ? version.dropFirst() : version[...]
        return digits.split(separator: ".").first.flatMap { Int($0) }
    }
}
