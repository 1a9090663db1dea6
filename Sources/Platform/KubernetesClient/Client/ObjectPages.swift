/// The pages of a list, each of which is requested when it is needed. Together they show one moment.
///
/// The server keeps that moment for about five minutes. After that, the next page throws an expired `StatusError`.
public struct ObjectPages<Object: APIObject>: AsyncSequence, Sendable {
    let client: ResourceClient<Object>
    let namespace: String?
    /// The options of the next page; nil after the last.
    var options: ListOptions?

    /// An iterator over the pages.
    public struct AsyncIterator: AsyncIteratorProtocol {
        var rest: ObjectPages

        /// Requests the next page; nil after the last.
        /// - Throws: `StatusError` if the server rejects the request (`isExpired` once it has forgotten the moment of
        ///   the list), and ``ClientError`` if there is no usable response.
        public mutating func next() async throws -> ObjectList<Object>? {
            guard var options = self.rest.options else { return nil }
            if options.limit <= 0 { options.limit = ObjectFeed<Object>.smallPageSize }
            let page = try await self.rest.client.list(namespace: self.rest.namespace, options)
            options.continueToken = page.continueToken
            options.resourceVersion = ""
            options.resourceVersionMatch = ""
            self.rest.options = page.continueToken.isEmpty ? nil : options
            return page
        }
    }

    /// Begins a new list.
    public func makeAsyncIterator() -> AsyncIterator { AsyncIterator(rest: self) }
}
