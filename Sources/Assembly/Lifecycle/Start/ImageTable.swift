internal import Reporting
package import Runtime

/// The images of a node, or of all local nodes, as `martlet image list` shows them.
package struct ImageTable {
    private static let idDigits = 12

    /// One image under one of its names.
    private struct Row: Hashable {
        var name: String
        var id: String
        var sizeBytes: Int64
    }

    private var rows: [Row] = []
    private var used: Set<String> = []

    /// Reads the stores. Blocks.
    package init(_ stores: [ImageStore]) throws {
        var rows: Set<Row> = []
        for store in stores {
            // A damaged record of a container is no reason to hide the images.
            self.used.formUnion((try? store.imagesInUse()) ?? [])
            for image in try store.list() {
                rows.formUnion(Self.names(of: image).map { Row(name: $0, id: "\(image.id)", sizeBytes: image.size) })
            }
        }
        self.rows = rows.sorted { ($0.name, $0.id) < ($1.name, $1.id) }
    }

    /// Returns an image's tags, or its ID if it has none.
    package static func names(of image: ImageRecord) -> [String] { image.tags.isEmpty ? ["\(image.id)"] : image.tags }

    package var names: [String] { self.rows.map(\.name).distinct }

    package var lines: [String] {
        let cells = self.rows.map { row in
            let id = String(row.id.trimmingPrefix("sha256:").prefix(Self.idDigits))
            let tenths = row.sizeBytes / 100_000
            let size = "\(tenths / 10).\(tenths % 10) MB"
            return [row.name == row.id ? "<none>" : row.name, id, size, self.used.contains(row.id) ? "yes" : "no"]
        }
        return TextColumns(rows: [["NAME", "ID", "SIZE", "IN USE"]] + cells, gap: 3).lines
    }
}
