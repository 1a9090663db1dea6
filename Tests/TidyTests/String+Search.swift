import Foundation

extension String {
    /// Searches by bytes, in place of the standard library's method, which would take minutes for all sources.
    func contains(_ other: String) -> Bool { self.withCString { strstr($0, other) != nil } }
}
