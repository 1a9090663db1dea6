package import Controllers
internal import Core
package import KubernetesAPI
package import KubernetesClient
package import NodeConfiguration
internal import NodeState
package import Reporting
internal import Supervision
package import VolumeCopies

/// The local volumes of a cluster with their copies on all nodes, for `martlet status` and `martlet volume`. Only
/// its initializer does I/O.
package struct VolumeReport: Sendable {
    /// The state of a copy as people see it. The guide's page on storage explains each.
    package enum Standing: String, Sendable {
        case live, moving, outdated, stray, kept, arriving, restored, replaced
        case movedAway = "moved away"
    }

    /// The options of the control plane that has asked.
    package let options: ClusterOptions
    let placement: NodePlacement
    package let inventory: VolumeInventory
    /// The PersistentVolumes, by their volumes' IDs.
    package let volumes: [String: CoreV1.PersistentVolume]
    /// The pods of the namespaces that have a volume which has moved.
    let pods: [CoreV1.Pod]
    /// Seconds since the epoch.
    package let now: Int64

    /// Asks the API and the nodes.
    /// - Parameter measures: true to get the sizes of the copies' data, too.
    package init(_ options: ClusterOptions, measures: Bool = false, client: KubernetesClient) async throws {
        let nodes = try await client.list(CoreV1.Node.self).items
        let listed = try await client.list(CoreV1.PersistentVolume.self).items
        self.inventory = await VolumeInventory(of: nodes, measures: measures, client: client)
        var pods: [CoreV1.Pod] = []
        for namespace in Set(listed.compactMap { $0.movedAt == nil ? nil : $0.spec.claimRef?.namespace }) {
            pods += try await client.list(CoreV1.Pod.self, namespace: namespace).items
        }
        self.options = options
        self.placement = NodePlacement(options)
        self.volumes = Dictionary(listed.compactMap { volume in LocalHandle(volume).map { ($0.id, volume) } }) { $1 }
        self.pods = pods
        self.now = SystemWallClock().now().secondsSinceEpoch
    }

    /// Throws a `BootstrapError` that says why a command cannot make a report on this node.
    package static func checkIsAvailable(_ options: ClusterOptions, isRunning: Bool) throws {
        guard !options.isWorker else { throw BootstrapError(.badOption, "run this on a control plane") }
        guard options.volumes.local else {
            throw BootstrapError(.badOption, "no node lists its volumes while --local-volumes is false")
        }
        guard isRunning else {
            throw BootstrapError(.notReady, "the control plane is not running: \(command: .up(.detach)) starts it")
        }
    }

    /// All copies, in the order of their claims.
    package var copies: [PlacedCopy] {
        let keyed = self.inventory.copies.values.flatMap(\.self).map { (key: (self.claim(of: $0), $0.name), copy: $0) }
        return keyed.sorted { $0.key < $1.key }.map(\.copy)
    }

    /// Returns the copy of a name.
    /// - Throws: `BootstrapError` if no node that answers has it.
    package func copy(named name: String) throws -> PlacedCopy {
        guard let copy = self.copies.first(where: { $0.name == name }) else {
            throw BootstrapError(.badOption, "there is no copy \(name): \(command: .listVolumes) shows their names")
        }
        return copy
    }

    /// Returns all that is known of a volume; nil if it has no PersistentVolume.
    package func state(of id: String) -> LocalVolumeState? { self.volumes[id].flatMap(self.inventory.state(of:)) }

    /// Returns the claim of a copy's volume, as `NAMESPACE/NAME`; empty if that is unknown.
    package func claim(of placed: PlacedCopy) -> String {
        let isBound = self.state(of: placed.copy.volume)?.copies.contains(placed) == true
        return (isBound ? self.volumes[placed.copy.volume]?.claim : nil) ?? placed.copy.owner.claim
    }

    /// True for the copy that the volume's pods get, or that is being moved.
    package func isCurrent(_ placed: PlacedCopy) -> Bool {
        guard let state = self.state(of: placed.copy.volume) else { return false }
        return placed.node == state.binding.node && placed.copy.place == .live && placed.copy.generation == state.newest
    }

    /// Returns a copy's state.
    package func standing(of placed: PlacedCopy) -> Standing {
        let isKnown = self.volumes[placed.copy.volume] != nil
        return switch placed.copy.place {
        case .live where self.isCurrent(placed): placed.copy.isSealed ? .moving : .live
        case .live where self.state(of: placed.copy.volume)?.binding.node == placed.node: .outdated
        case .live: .stray
        case .kept: .kept
        case .moved: .movedAway
        case .arrived: isKnown ? .arriving : .stray
        case .restored: isKnown || self.hasNewerCopy(thanBackup: placed.copy) ? .restored : .stray
        case .replaced: .replaced
        }
    }

    private func hasNewerCopy(thanBackup backup: VolumeCopy) -> Bool {
        self.inventory.copies[backup.volume, default: []].contains {
            $0.copy.hasData && $0.copy.place != .restored && $0.copy.generation >= backup.generation
        }
    }

    /// Returns the command that gives a copy's data to its claim.
    package func recovery(of placed: PlacedCopy) -> RemedyStep {
        let claim = self.claim(of: placed).nonEmpty ?? "NAMESPACE/NAME"
        return .martlet(.recoverVolume(claim: claim, copy: placed.name), in: self.placement.commandDirectory)
    }

    /// Returns the command that erases a copy.
    func erasure(of placed: PlacedCopy) -> RemedyStep {
        .martlet(.eraseVolume(copy: placed.name), in: self.placement.commandDirectory)
    }

    /// Returns a copy's name with its state and generation.
    package func describe(_ placed: PlacedCopy) -> String {
        let generation = placed.copy.generation
        let number = generation == VolumeCopy.unknownGeneration ? "its record is damaged" : "generation \(generation)"
        return "\(placed.name) (\(self.standing(of: placed).rawValue), \(number))"
    }
}
