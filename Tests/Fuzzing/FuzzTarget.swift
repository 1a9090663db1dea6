/// A reader of foreign bytes, with what must hold whatever it is given.
package enum FuzzTarget: String, CaseIterable, Sendable {
    case json
    case yaml
    case quantity
    case selector
    case cel
    case regex
    case object
    case protobuf
    case patch
    case dns
    case http2
    case spdy
    case webSocket
    case channels
    case continueToken
    case target
    case fieldSelector
    case percent
    case grpc
    case imageManifest
    case imageConfiguration
    case imageLayer

    /// What is wrong with how the bytes are handled; nil if nothing. A trap is found without it.
    package func violation(_ bytes: [UInt8]) -> String? {
        switch self {
        case .json: TextChecks.json(bytes)
        case .yaml: TextChecks.yaml(bytes)
        case .quantity: TextChecks.quantity(bytes)
        case .selector: TextChecks.selector(bytes)
        case .cel: ExpressionChecks.cel(bytes)
        case .regex: ExpressionChecks.regex(bytes)
        case .object: ObjectChecks.object(bytes)
        case .protobuf: ObjectChecks.protobuf(bytes)
        case .patch: ObjectChecks.patch(bytes)
        case .dns: FrameChecks.dns(bytes)
        case .http2: ConnectionChecks.http2(bytes)
        case .spdy: ConnectionChecks.spdy(bytes)
        case .webSocket: FrameChecks.webSocket(bytes)
        case .channels: FrameChecks.channels(bytes)
        case .continueToken: RequestChecks.continueToken(bytes)
        case .target: RequestChecks.target(bytes)
        case .fieldSelector: RequestChecks.fieldSelector(bytes)
        case .percent: RequestChecks.percent(bytes)
        case .grpc: RequestChecks.grpc(bytes)
        case .imageManifest: ImageChecks.manifest(bytes)
        case .imageConfiguration: ImageChecks.configuration(bytes)
        case .imageLayer: ImageChecks.layer(bytes)
        }
    }
}
