internal import Core
internal import Documents
internal import Linux

/// The checkpoint file that records which container has which devices. It has Kubernetes' format, except for the
/// checksum, which depends on Go's in-memory representation. Pure, apart from reading and writing.
struct DeviceCheckpoint: Equatable {
    var assignments: [DeviceTable.Holder: [String: DeviceTable.Assignment]] = [:]
    /// The resources that had plugins.
    var resources: Set<String> = []

    /// The checkpoint key for devices without NUMA affinity.
    private static let nowhere = "-1"

    init(_ table: DeviceTable) {
        self.assignments = table.assignments
        self.resources = Set(table.resources.keys)
    }

    /// Parses a checkpoint, skipping whatever is malformed.
    init(json: JSONValue) {
        let data = json["Data"]
        for entry in data?["PodDeviceEntries"]?.array ?? [] {
            guard let uid = entry["PodUID"]?.string, let container = entry["ContainerName"]?.string,
                let name = entry["ResourceName"]?.string
            else { continue }
            let groups = entry["DeviceIDs"]?.object.map { $0.map(\.value) } ?? []
            let bytes = entry["AllocResp"]?.string.flatMap { Base64.decode($0).bytes }
            let response = bytes.flatMap { try? DevicePluginAPI.ContainerAllocateResponse(protobuf: $0) }
            let holder = DeviceTable.Holder(uid: uid, container: container)
            self.assignments[holder, default: [:]][name] = DeviceTable.Assignment(
                devices: Set(groups.flatMap { $0.array ?? [] }.compactMap(\.string)),
                response: response
            )
        }
        self.resources = Set(data?["RegisteredDevices"]?.object?.keys ?? [])
    }

    /// - Parameter table: supplies the NUMA nodes of the devices.
    func json(_ table: DeviceTable) -> JSONValue {
        var entries: [JSONValue] = []
        let holders = self.assignments.keys.sorted { ($0.uid, $0.container) < ($1.uid, $1.container) }
        for holder in holders {
            for (name, assignment) in (self.assignments[holder] ?? [:]).sorted(by: { $0.key < $1.key }) {
                let groups = Dictionary(grouping: assignment.devices.sorted()) { id in
                    let nodes = table.resources[name]?.devices[id]?.nodes ?? NUMAMask()
                    return nodes.isEmpty ? Self.nowhere : "\(nodes.bits.trailingZeroBitCount)"
                }.sorted { $0.key < $1.key }
                entries.append(
                    [
                        "PodUID": .string(holder.uid), "ContainerName": .string(holder.container),
                        "ResourceName": .string(name),
                        "DeviceIDs": .object(
                            JSONObject(groups.map { ($0.key, JSONValue.array($0.value.map { .string($0) })) })
                        ),
                        "AllocResp": .string(Base64.encode(assignment.response?.protobuf() ?? [])),
                    ]
                )
            }
        }
        let registered = self.resources.sorted().map { name in
            let ids = table.resources[name]?.devices.filter { $0.value.isHealthy }.keys.sorted() ?? []
            return (name, JSONValue.array(ids.map { .string($0) }))
        }
        return ["Data": ["PodDeviceEntries": .array(entries), "RegisteredDevices": .object(JSONObject(registered))]]
    }
}
