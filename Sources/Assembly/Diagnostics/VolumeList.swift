internal import ClusterPKI
internal import Controllers
internal import KubernetesClient
package import Logging
internal import Node
package import NodeConfiguration
internal import Reporting
internal import VolumeCopies

/// The list of all copies of local volumes (`martlet volume list`).
package struct VolumeList: Encodable {
    private struct Row: Encodable {
        var claim: String
        var name: String
        var node: String
        var volume: String
        var state: String
        var generation: Int64
        var sizeBytes: Int64
        /// Nil if its record is damaged.
        var ageSeconds: Int64?
        /// The command that gives its data to the claim; nil if the claim has them, or there are none.
        var command: String?
    }

    private let copies: [Row]
    /// The nodes whose copies are not in the list.
    private let silentNodes: [String]
    /// The handles of the snapshots that no VolumeSnapshotContent names.
    private let straySnapshots: [String]

    /// Asks all nodes, and prints their copies.
    package static func print(_ options: ClusterOptions, output: DiagnosticOutput, logger: Logger) async throws {
        let list = try await KubernetesClient.with(kubeconfig: options.kubeconfig, logger: logger) { client in
            let report = try await VolumeReport(options, measures: true, client: client)
            // The status reports a failure, which must not keep anybody from the volumes' copies.
            let snapshots = try? await SnapshotInventory(beside: report.inventory, client: client)
            return VolumeList(report, straySnapshots: snapshots?.strays.map(\.snapshotHandle) ?? [])
        }
        let console = Console()
        guard output != .json else { return console.line(try DiagnosticOutput.json(list)) }
        console.line(list.lines.joined(separator: "\n"))
        for node in list.silentNodes {
            console.warning("\(node) does not answer or must be upgraded, so its copies are not in this list.")
        }
    }

    private init(_ report: VolumeReport, straySnapshots: [String]) {
        self.straySnapshots = straySnapshots
        self.silentNodes = report.inventory.silentNodes
        self.copies = report.copies.map { placed in
            Row(
                claim: report.claim(of: placed),
                name: placed.name,
                node: placed.node,
                volume: placed.copy.volume,
                state: report.standing(of: placed).rawValue,
                generation: placed.copy.generation,
                sizeBytes: placed.copy.usedBytes ?? 0,
                ageSeconds: placed.copy.changed > 0 ? max(0, report.now - placed.copy.changed) : nil,
                command: placed.copy.hasData && !report.isCurrent(placed) ? report.recovery(of: placed).command : nil
            )
        }
    }

    private var lines: [String] {
        let rows = self.copies.map { row in
            [
                row.claim.nonEmpty ?? "<unknown>", row.state, "\(row.generation)", Self.size(row.sizeBytes),
                row.ageSeconds.map(TextColumns.age) ?? "<unknown>", row.name,
            ]
        }
        let heading = ["CLAIM", "STATE", "GENERATION", "SIZE", "AGE", "COPY"]
        let table =
            rows.isEmpty ? ["No copies of local volumes were found."] : TextColumns(rows: [heading] + rows).lines
        let commands = self.copies.compactMap(\.command).map { "  \($0)" }
        let strays = self.straySnapshots.map { "  \($0)" }
        return table + (commands.isEmpty ? [] : ["", "To give a claim the data of another copy:"] + commands)
            + (strays.isEmpty ? [] : ["", "Snapshots that no VolumeSnapshotContent names:"] + strays)
    }

    private static func size(_ bytes: Int64) -> String {
        let units = [(40, "Ti"), (30, "Gi"), (20, "Mi"), (10, "Ki")]
        let (shift, unit) = units.first { bytes >> $0.0 >= 10 } ?? (0, "")
        return "\(bytes >> shift)\(unit)"
    }
}
