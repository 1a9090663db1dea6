internal import Core
internal import Documents
internal import NIOCore
internal import RPC
internal import Transport

/// `POST /csi/METHOD`: forwards a call from the control plane to the Controller service of the local volume driver, so
/// that a node needs no permissions on PVCs and PVs. Messages are protobuf in base64, in JSON with the gRPC status.
struct VolumeDriverEndpoint: Sendable {
    private static let bodyBytesMax = 1 << 20
    /// The timeout of a call. The driver continues a longer operation, and the caller retries.
    private static let timeout = Duration.seconds(10)

    let drivers: CSIDrivers?

    func answer(_ method: String, _ request: HTTPServerRequest) async throws -> JSONValue {
        let body = try await request.collectBody(upTo: Self.bodyBytesMax)
        do {
            let text = (try? JSONParser.parse(Array(body.readableBytesView)))?["request"]?.string
            guard let message = text.flatMap({ Base64.decode($0).bytes }) else {
                throw GRPCStatus(.invalidArgument, "the body has no request in base64")
            }
            return ["code": 0, "response": .string(Base64.encode(try await self.call(method, message)))]
        } catch {
            let failure = error as? CRIError ?? CRIError(error)
            let code = failure.code ?? .unknown
            return ["code": .integer(Int64(code.rawValue)), "message": .string(failure.message)]
        }
    }

    private func call(_ name: String, _ message: [UInt8]) async throws -> [UInt8] {
        typealias Service = CSI.ControllerService
        return switch name {
        case Service.createVolume.name: try await self.pass(message, to: Service.createVolume)
        case Service.deleteVolume.name: try await self.pass(message, to: Service.deleteVolume)
        case Service.controllerExpandVolume.name: try await self.pass(message, to: Service.controllerExpandVolume)
        case Service.createSnapshot.name: try await self.pass(message, to: Service.createSnapshot)
        case Service.deleteSnapshot.name: try await self.pass(message, to: Service.deleteSnapshot)
        default: throw GRPCStatus(.unimplemented, "unknown method \(name)")
        }
    }

    private func pass<Request, Response>(
        _ message: [UInt8],
        to method: RPCMethod<Request, Response>
    ) async throws -> [UInt8] {
        guard let driver = try self.drivers?.driver(LocalCSIDriver.name) else {
            throw GRPCStatus(.unavailable, "this kubelet has no CSI drivers")
        }
        return try await driver.client.call(method, Request(protobuf: message), timeout: Self.timeout).protobuf()
    }
}
