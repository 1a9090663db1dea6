package import Blocking
internal import Core
internal import Supervision

/// The pods whose files do not answer, in a file of the state directory. The kubelet writes it for `martlet status`.
package struct StuckPodRecord: Sendable {
    private let file: SavedLines

    package init(_ layout: ClusterLayout) { self.file = layout.stuckPods }

    package func write(_ stalls: [BlockingWork.Stall]) throws {
        let lines = stalls.map { "\($0.pod)\t\($0.duration.components.seconds)\t\($0.activity)" }
        // An activity may name a host path.
        try self.file.write(lines.map { $0.replacing("\n", with: " ") })
    }

    package func read() -> [StuckPod] {
        self.file.lines.compactMap { line in
            let fields = line.split(separator: "\t", maxSplits: 2).map(String.init)
            guard fields.count == 3, let seconds = Int64(fields[1]) else { return nil }
            return StuckPod(name: fields[0], activity: fields[2], seconds: seconds)
        }
    }
}

/// A pod of this node whose files do not answer.
package struct StuckPod: Codable, Sendable {
    /// The pod's namespace and name.
    package var name: String
    /// The step that waits, such as "mount volumes".
    package var activity: String
    /// The time since its last progress.
    package var seconds: Int64
}
