extension Sequence where Element: Sendable {
    /// Calls `body` for all elements at once, so that a volume that fails or hangs does not hold the others.
    /// - Throws: the first element's error, once all calls have ended.
    func tryEach(_ body: @escaping @Sendable (Element) async throws -> Void) async throws {
        let errors = await self.mapAtOnce { element -> (any Error)? in
            do {
                try await body(element)
                return nil
            } catch {
                return error
            }
        }
        for case let error? in errors { throw error }
    }
}
