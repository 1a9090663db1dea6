extension DeviceManager {
    /// The handler for device plugins that use the generic plugin registration.
    var handler: PluginRegistry.Handler {
        PluginRegistry.Handler(
            type: "DevicePlugin",
            add: { info, socket in
                guard info.supportedVersions.contains(Self.version), Self.isExtended(info.name) else {
                    throw OperationError(
                        "device plugin \(info.name) must name an extended resource and support version \(Self.version)"
                    )
                }
                let client = try DevicePluginClient(socket: socket, logger: self.logger)
                let result: Result<DevicePluginAPI.DevicePluginOptions, any Error>
                do {
                    result = .success(try await client.options())
                } catch {
                    result = .failure(error)
                }
                await client.shutdown()
                try self.add(info.name, socket: socket, try result.get())
            },
            // Nothing is needed here: the plugin's device stream ends when the plugin does.
            remove: { _, _ in }
        )
    }
}
