internal import Glibc

/// An error that ends the program with a status, and prints nothing.
package struct ExitStatus: Error, CustomStringConvertible {
    /// The program's exit status.
    package let code: Int32

    package init(_ code: Int32) { self.code = code }

    package var description: String { "exit status \(self.code)" }

    /// Ends the program. Any other error than an `ExitStatus` is printed, as the argument parser prints it.
    package static func exit(with error: any Error) -> Never {
        if let status = error as? ExitStatus { Glibc.exit(status.code) }
        Console(standardError: true).emit(ConsoleEvent(failure: error, text: "\(error)"))
        Glibc.exit(EXIT_FAILURE)
    }
}
