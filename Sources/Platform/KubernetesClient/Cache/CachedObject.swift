/// An object in a cache. A custom object comes with its Swift value, so that it is decoded once for all readers.
struct CachedObject: Sendable {
    private final class Decoded: Sendable {
        let result: Result<any KubernetesObject, ObjectCodingError>

        init(_ message: Message, as type: any KubernetesObject.Type) {
            self.result = Result { () throws(ObjectCodingError) -> any KubernetesObject in
                try type.init(decoding: message)
            }
        }
    }

    var message: Message
    private let decoded: Decoded?

    /// - Parameter type: the custom type to decode; nil for a built-in kind, whose type is a mere view.
    init(_ message: Message, as type: (any KubernetesObject.Type)? = nil) {
        self.message = message
        self.decoded = type.map { Decoded(message, as: $0) }
    }

    /// The reason why the object does not fit its custom type.
    var error: ObjectCodingError? {
        if let unreadable = UnreadableObject(self.message) { return unreadable.error }
        return if case .failure(let error) = self.decoded?.result { error } else { nil }
    }

    /// Returns nil if the object does not fit the type.
    func value<T: APIObject>(as type: T.Type) -> T? {
        if case .success(let value) = self.decoded?.result, let value = value as? T { return value }
        return try? T(decoding: self.message)
    }
}

extension CachedObject: Hashable {
    static func == (left: Self, right: Self) -> Bool { left.message == right.message }

    func hash(into hasher: inout Hasher) { hasher.combine(self.message) }
}
