internal import Transport

extension ClientConfiguration: CustomStringConvertible, CustomReflectable {
    /// The server and the namespace, without any credentials.
    public var description: String { "\(self.endpoint), namespace \(self.namespace)" }

    /// A mirror without children, so that `dump` shows no credentials.
    public var customMirror: Mirror { Mirror(self, children: [:]) }
}
