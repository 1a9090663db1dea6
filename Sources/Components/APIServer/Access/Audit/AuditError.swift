/// An error setting up the audit log as the flags specify.
package struct AuditError: Error, Sendable, CustomStringConvertible {
    /// The error message, naming the file or field.
    package var description: String
}
