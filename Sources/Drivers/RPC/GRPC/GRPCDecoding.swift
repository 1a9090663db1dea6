/// Decodes the messages of a call. It throws the status with which the call must fail.
package enum GRPCDecoding {
    /// Decodes the request of a unary call.
    package static func request<Request: TypedMessage>(_ bytes: [UInt8]) throws(GRPCStatus) -> Request {
        do {
            return try Request(protobuf: bytes)
        } catch {
            throw GRPCStatus(undecodableRequest: error)
        }
    }

    /// Decodes a message of a stream.
    package static func message<Message: TypedMessage>(_ bytes: [UInt8]) throws(GRPCStatus) -> Message {
        do {
            return try Message(protobuf: bytes)
        } catch {
            throw GRPCStatus(undecodableMessage: error)
        }
    }
}

// The statuses for undecodable messages, worded as in the standard gRPC server.
extension GRPCStatus {
    /// The status for an undecodable request of a unary call.
    fileprivate init(undecodableRequest error: any Error) {
        self.init(.internal, "grpc: error unmarshalling request: \(Self.text(error))")
    }

    /// The status for an undecodable message of a stream.
    init(undecodableMessage error: any Error) {
        self.init(.internal, "grpc: failed to unmarshal the received message \(Self.text(error))")
    }

    private static func text(_ error: any Error) -> String {
        guard let error = error as? WireError else { return "\(error)" }
        return error.code == .truncated ? "unexpected EOF" : "proto: \(error.message)"
    }
}
