/// A program that ended with a status other than 0.
package struct ProgramError: Error, Sendable, CustomStringConvertible {
    /// The program's name or path.
    package var program: String
    /// The exit code, or 128 + the number of the signal that ended it.
    package var status: Int32
    /// The first lines of its standard error, joined into one.
    package var errorOutput: String

    /// The program, its status and its error output.
    package var description: String {
        "\(self.program): exit status \(self.status)" + (self.errorOutput.isEmpty ? "" : ": \(self.errorOutput)")
    }
}
