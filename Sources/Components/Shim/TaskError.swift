/// An error of the Task service, returned to the caller as a ttrpc status.
struct TaskError: Error, Equatable {
    /// gRPC's code numbers.
    enum Code: Int32 {
        case unknown = 2
        case invalidArgument = 3
        case notFound = 5
        case alreadyExists = 6
        case resourceExhausted = 8
        case failedPrecondition = 9
        case unimplemented = 12
        case `internal` = 13
    }

    var code: Code
    var message: String

    init(_ code: Code, _ message: String) {
        self.code = code
        self.message = message
    }

    /// Creates the error for a failed call of the OCI runtime. As in containerd's shim, `unknown` means that it refused
    /// this container. If it was killed or out of disk space, the same call may succeed later.
    /// - Parameter isDiskFull: whether a disk that it writes to is full, which its own message may not say.
    init(ofOCIRuntime command: String, status: Int32, said reason: String?, isDiskFull: Bool) {
        let text = "OCI runtime \(command) failed: \(reason ?? "exit status \(status)")"
        guard let reason else {
            self.init(.internal, text)
            return
        }
        let isAccident = isDiskFull || reason.lowercased().contains("no space left on device")
        self.init(isAccident ? .resourceExhausted : .unknown, text)
    }
}
