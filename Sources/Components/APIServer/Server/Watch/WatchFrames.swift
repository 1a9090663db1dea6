internal import KubernetesAPI
internal import NIOCore

/// The frames of a watch stream: one JSON object a line, or protobuf messages with their length before them.
enum WatchFrames {
    /// The size in bytes of the length prefix of a protobuf message.
    static let lengthBytes = 4

    /// - Parameter object: as it stands in the stream: JSON text, or an enveloped message.
    static func frame(_ type: WatchEventType, object: [UInt8], encoding: Representation.Encoding) -> ByteBuffer {
        switch encoding {
        case .json, .yaml:
            var buffer = ByteBuffer()
            buffer.reserveCapacity(object.count + 40)
            buffer.writeString(#"{"type":""#)
            buffer.writeString(type.rawValue)
            buffer.writeString(#"","object":"#)
            buffer.writeBytes(object)
            buffer.writeString("}\n")
            return buffer
        case .protobuf:
            var event: [UInt8] = []
            event.appendField(FieldNumber.WatchEvent.type, Array(type.rawValue.utf8))
            var extensionBytes: [UInt8] = []
            extensionBytes.appendField(FieldNumber.RawExtension.raw, object)
            event.appendField(FieldNumber.WatchEvent.object, extensionBytes)
            var buffer = ByteBuffer()
            buffer.reserveCapacity(event.count + Self.lengthBytes)
            buffer.writeInteger(UInt32(event.count))
            buffer.writeBytes(event)
            return buffer
        }
    }
}
