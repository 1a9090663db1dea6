/// A failure to publish the routing table or to run HAProxy.
struct IngressError: Error, Hashable, CustomStringConvertible {
    let description: String

    init(_ description: String) { self.description = description }
}
