/// A program that ended with a status other than 0.
package struct ProgramError: Error, Sendable, CustomStringConvertible {
    /// The program's name or path.
    package var program: String
    /// The exit code, or 128 + the number of the signal that ended it.
    package var status: Int32
    /// The first lines of its standard error, joined into one.
    package var complaint: String

    /// The program, its status and its complaint.
    package var description: String {
        "\(self.program): exit status \(self.status)" + (self.complaint.isEmpty ? "" : ": \(self.complaint)")
    }
}
