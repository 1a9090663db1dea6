internal import Core
internal import KubernetesAPI

/// The DRA drivers of a node, and what they have reported of their devices' health. Pure; times are steady.
struct DriverTable {
    /// A running copy of a driver. A driver has two during its rolling update.
    struct Instance: Hashable, Sendable {
        var driver: String
        var socket: String
        /// The version of the gRPC service: `v1` or `v1beta1`.
        var version: String
        /// The version of the health service: `v1` or `v1alpha1`.
        var healthVersion = "v1alpha1"
    }

    private struct Report {
        var health: CoreV1.ResourceHealth
        var expiry: Instant
    }

    /// The time that a driver may be away before its ResourceSlices are deleted, and a report's default lifetime.
    static let timeout = Duration.seconds(30)
    private static let messageBytesMax = 1024
    private static let reportsMax = 65_536

    /// In the order of their registration.
    private var instances: [Instance] = []
    private var unreachable: Set<Instance> = []
    /// The time at which the slices of each absent driver are to be deleted.
    private var departures: [String: Instant] = [:]
    /// By driver, and then by `pool/device`.
    private var reports: [String: [String: Report]] = [:]

    /// The instance to call: the newest that answers, or else the newest.
    func instance(of driver: String) -> Instance? {
        let own = self.instances.filter { $0.driver == driver }
        return own.last { !self.unreachable.contains($0) } ?? own.last
    }

    func isReachable(_ instance: Instance) -> Bool { !self.unreachable.contains(instance) }

    mutating func add(_ instance: Instance) {
        self.instances.append(instance)
        self.reached(instance)
    }

    mutating func remove(_ driver: String, socket: String, now: Instant) {
        guard let index = self.instances.firstIndex(where: { $0.driver == driver && $0.socket == socket }) else {
            return
        }
        self.lost(self.instances[index], now: now)
        self.unreachable.remove(self.instances.remove(at: index))
    }

    mutating func reached(_ instance: Instance) {
        guard self.instances.contains(instance) else { return }
        self.unreachable.remove(instance)
        self.departures[instance.driver] = nil
    }

    /// Notes that an instance does not answer. One that has crashed leaves its socket, and so stays registered.
    mutating func lost(_ instance: Instance, now: Instant) {
        guard self.instances.contains(instance), self.unreachable.insert(instance).inserted,
            self.instances.allSatisfy({ $0.driver != instance.driver || self.unreachable.contains($0) })
        else { return }
        self.departures[instance.driver] = now + Self.timeout
        self.reports[instance.driver] = nil
    }

    /// The drivers whose slices are due for deletion.
    func departed(by now: Instant) -> [String] { self.departures.filter { $0.value <= now }.keys.sorted() }

    mutating func didDeleteSlices(of driver: String) { self.departures[driver] = nil }

    /// Adds a driver's reports. Those on other devices hold until they expire.
    mutating func report(_ devices: [DRAHealthAPI.DeviceHealth], of driver: String, now: Instant) {
        var known = self.reports[driver] ?? [:]
        if known.count >= Self.reportsMax { known = [:] }
        for device in devices {
            let health = CoreV1.ResourceHealth {
                $0.health = device.health == .healthy ? .healthy : device.health == .unhealthy ? .unhealthy : .unknown
                $0.message = device.message.isEmpty ? nil : Self.shortened(device.message)
            }
            let seconds = device.healthCheckTimeoutSeconds
            let expiry = now + (seconds > 0 ? .seconds(min(seconds, Int64(Int32.max))) : Self.timeout)
            known["\(device.device.poolName)/\(device.device.deviceName)"] = Report(health: health, expiry: expiry)
        }
        self.reports[driver] = known
    }

    mutating func expireReports(now: Instant) {
        self.reports = self.reports.mapValues { $0.filter { $0.value.expiry > now } }
    }

    /// The next time at which a report expires or slices are due for deletion.
    var nextDeadline: Instant? {
        (self.reports.values.flatMap { $0.values.map(\.expiry) } + self.departures.values).min()
    }

    /// The health of all reported devices, by driver and then by `pool/device`.
    var health: [String: [String: CoreV1.ResourceHealth]] { self.reports.mapValues { $0.mapValues(\.health) } }

    private static func shortened(_ message: String) -> String {
        guard message.utf8.count > Self.messageBytesMax else { return message }
        let bytes = Array(message.utf8)
        let end = bytes[...(Self.messageBytesMax - 3)].lastIndex { !UTF8.isContinuation($0) } ?? 0
        return String(decoding: bytes[..<end], as: UTF8.self) + "..."
    }
}
