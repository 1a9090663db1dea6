extension Child {
    /// The exit status and output of a finished program.
    package struct Outcome: Sendable {
        /// The exit code, or 128 + the number of the signal that ended it.
        package var status: Int32
        package var output: [UInt8]
        /// The start of its standard error, if that was collected.
        package var errors: [UInt8]
    }

    /// Runs the program to completion, feeds it `input` and collects its standard output until that is closed, also by
    /// the processes that it leaves behind. Blocks; asynchronous code uses `Program`.
    ///
    /// If it is silent for `silenceMilliseconds` or writes more than `outputBytesMax`, the program is killed and the
    /// call fails with `ETIMEDOUT` or `EFBIG`.
    package func run(
        input: [UInt8] = [],
        silenceMilliseconds: Int32,
        outputBytesMax: Int = 4 << 20,
        collectsErrors: Bool = false
    ) throws(SyscallError) -> Outcome {
        let run = ChildRun(child: self, input: input, outputBytesMax: outputBytesMax, collectsErrors: collectsErrors)
        return try run.complete(at: .endOfOutput(silenceMilliseconds: silenceMilliseconds))
    }
}
