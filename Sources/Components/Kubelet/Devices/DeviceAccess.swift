/// The settings a container needs to use its devices, from the device plugins' responses. For duplicate names or paths,
/// the first wins.
struct DeviceAccess: Equatable, Sendable {
    private(set) var variables: [(name: String, value: String)] = []
    private(set) var mounts: [CRI.Mount] = []
    private(set) var devices: [CRI.Device] = []
    private(set) var annotations: [String: String] = [:]
    /// The devices' Container Device Interface (CDI) names.
    private(set) var names: [String] = []

    mutating func add(_ response: DevicePluginAPI.ContainerAllocateResponse) {
        for (name, value) in response.envs.sorted(by: { $0.key < $1.key })
        where !self.variables.contains(where: { $0.name == name }) {
            self.variables.append((name, value))
        }
        for mount in response.mounts where !self.mounts.contains(where: { $0.containerPath == mount.containerPath }) {
            self.mounts.append(
                CRI.Mount {
                    $0.containerPath = mount.containerPath
                    $0.hostPath = mount.hostPath
                    $0.readonly = mount.readOnly
                }
            )
        }
        for device in response.devices
        where !self.devices.contains(where: { $0.containerPath == device.containerPath }) {
            self.devices.append(
                CRI.Device {
                    $0.containerPath = device.containerPath
                    $0.hostPath = device.hostPath
                    $0.permissions = device.permissions
                }
            )
        }
        self.annotations.merge(response.annotations) { first, _ in first }
        self.add(names: response.cdiDevices.map(\.name))
    }

    mutating func add(names: [String]) {
        for name in names where !self.names.contains(name) { self.names.append(name) }
    }

    static func == (left: DeviceAccess, right: DeviceAccess) -> Bool {
        left.variables.map(\.name) == right.variables.map(\.name)
            && left.variables.map(\.value) == right.variables.map(\.value) && left.mounts == right.mounts
            && left.devices == right.devices && left.annotations == right.annotations && left.names == right.names
    }
}
