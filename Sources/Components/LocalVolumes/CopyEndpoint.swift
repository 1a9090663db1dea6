internal import Blocking
internal import Core
internal import Logging
internal import NIOCore
internal import RPC
internal import Transport
internal import VolumeCopies

/// The driver's requests beside CSI: the `CopyRequest`s of the volumes' reconciler, and those of `martlet volume move`.
/// A failure is answered with 409 and its message.
struct CopyEndpoint: HTTPHandler {
    private static let orderBytesMax = 4096

    let driver: LocalVolumeDriver
    let others: GRPCRouter

    func handle(_ request: HTTPServerRequest, _ response: HTTPResponseWriter) async {
        let words = request.head.path.parts("/")
        do {
            switch words.first {
            case CopyRequest.segment? where words.count == 2:
                let body = try await self.answer(CopyRequest(rawValue: words[1]), request)
                try await response.respond(status: 200, body: ByteBuffer(bytes: body))
            case "volumes"? where words.count > 1:
                let transfer = VolumeTransfer(driver: self.driver, item: try self.driver.item(.volume, words[1]))
                try await transfer.answer(request, path: Array(words.dropFirst(2)), to: response)
            default: await self.others.handle(request, response)
            }
        } catch {
            let text = (error as? GRPCStatus)?.message ?? "\(error)"
            self.driver.logger.warning("refused to change a volume's copies", metadata: [LogKey.error: "\(text)"])
            try? await response.respond(status: 409, body: ByteBuffer(string: text))
        }
    }

    private func answer(_ name: CopyRequest?, _ request: HTTPServerRequest) async throws -> [UInt8] {
        switch name {
        case .list, .measure:
            let driver = self.driver
            return try await BlockingWork.run {
                let copies = try driver.shelves.all(measures: name == .measure)
                return try CopyRequest.encode(copies.map { $0.held(driver.isMoving($0.volume)) })
            }
        case .snapshots:
            let directory = VolumeDirectory(root: self.driver.store.root)
            return try await BlockingWork.run { try CopyRequest.encode(directory.snapshotIDs()) }
        case .order:
            let body = try await request.collectBody(upTo: Self.orderBytesMax)
            let order = try CopyRequest.decode(CopyOrder.self, from: Array(body.readableBytesView))
            guard !order.action.isPartOfMove else {
                throw GRPCStatus(.permissionDenied, "only an administrator can move a volume")
            }
            try await self.driver.carryOut(order)
        case .awaitDeletions: try await self.driver.refusedDeletions.awaitAll(on: self.driver.clock)
        case .reclaim: try await self.driver.sweeper.makeRoom()
        case nil: throw GRPCStatus(.unimplemented, "the driver does not know this request")
        }
        return []
    }
}
