internal import Linux
internal import RPC
internal import Synchronization

/// The inventory as its file is now: read for every call, and parsed when it has changed. State: `Mutex`.
final class InventoryFile: Sendable {
    private static let bytesMax = 8 << 20

    private let path: String
    private let last = Mutex<(bytes: [UInt8], inventory: Inventory)?>(nil)

    init(path: String) { self.path = path }

    /// Reads the inventory. Throws while the file is missing or broken; old content is not used, so that the problem
    /// shows in events.
    func read() throws(GRPCStatus) -> Inventory {
        do {
            let bytes = try Files.read(self.path, upTo: Self.bytesMax)
            if let last = self.last.withLock({ $0 }), last.bytes == bytes { return last.inventory }
            let inventory = try Inventory(yaml: bytes)
            self.last.withLock { $0 = (bytes, inventory) }
            return inventory
        } catch {
            throw GRPCStatus(.failedPrecondition, "read the inventory \(self.path): \(error)")
        }
    }
}
