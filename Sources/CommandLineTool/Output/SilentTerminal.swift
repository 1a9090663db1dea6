/// Shows nothing.
struct SilentTerminal: OutputStreams {
    func write(_ bytes: [UInt8]) {}
    func writeError(_ bytes: [UInt8]) {}
}

/// Shows errors where other output goes.
struct MergedTerminal: OutputStreams {
    var terminal: any OutputStreams

    func write(_ bytes: [UInt8]) { self.terminal.write(bytes) }
    func writeError(_ bytes: [UInt8]) { self.terminal.write(bytes) }
}
