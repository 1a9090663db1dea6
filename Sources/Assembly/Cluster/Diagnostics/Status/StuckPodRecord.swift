internal import Blocking
internal import Core

/// The pods whose files do not answer, in a file of the state directory. The kubelet writes it for `martlet status`.
struct StuckPodRecord: Sendable {
    private let file: SavedLines

    init(_ layout: ClusterLayout) { self.file = layout.stuckPods }

    func write(_ stalls: [BlockingWork.Stall]) throws {
        let lines = stalls.map { "\($0.pod)\t\($0.duration.components.seconds)\t\($0.activity)" }
        // An activity may name a host path.
        try self.file.write(lines.map { $0.replacing("\n", with: " ") })
    }

    func read() -> [NodeStatus.StuckPod] {
        self.file.lines.compactMap { line in
            let fields = line.split(separator: "\t", maxSplits: 2).map(String.init)
            guard fields.count == 3, let seconds = Int64(fields[1]) else { return nil }
            return NodeStatus.StuckPod(name: fields[0], activity: fields[2], seconds: seconds)
        }
    }
}
