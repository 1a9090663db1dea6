/// An error in a configuration file.
package struct ConfigurationError: Error, Hashable, CustomStringConvertible {
    /// The field, and what is wrong with it.
    package var description: String

    package init(description: String) {
        self.description = description
    }

    /// Runs `body`, and wraps any error that it throws in a `ConfigurationError`.
    package static func wrapping<Result>(_ body: () throws -> Result) throws(ConfigurationError) -> Result {
        do {
            return try body()
        } catch {
            throw ConfigurationError(description: "\(error)")
        }
    }
}
