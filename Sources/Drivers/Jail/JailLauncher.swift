internal import Glibc
internal import Linux
internal import Synchronization

/// Starts other programs in a `ServerJail`. A process with threads cannot prepare one for its child, so this program
/// is started with a special argument, enters the jail, and then becomes the other.
package enum JailLauncher {
    private static let argument = "jailed"
    private static let isPartOfThisProgram = Atomic(false)

    /// The path of `martlet`. Tests and benchmarks use the one beside them.
    package static var ownProgram: String {
        let own = Program.ownPath
        guard !Self.isPartOfThisProgram.load(ordering: .relaxed) else { return own }
        return Files.parent(Files.linkTarget(own) ?? own) + "/martlet"
    }

    /// Returns the command line that runs another one as a user who may write in one directory and bind low ports.
    package static func command(_ words: [String], as user: ServiceUser, in directory: String) -> [String] {
        [Self.ownProgram, Self.argument, "\(user.id):\(user.group)", directory] + words
    }

    /// Becomes the jailed program, if the command line asks for that. The process must have a single thread.
    package static func runIfAsked(by words: [String]) {
        Self.isPartOfThisProgram.store(true, ordering: .relaxed)
        guard words.count >= 5, words[1] == Self.argument else { return }
        do {
            let ids = words[2].parts(":").compactMap { UInt32($0) }
            guard ids.count == 2, let program = UserProgram(words[4]) else {
                throw SyscallError(call: "find", object: "\(words[4]) or its user", errno: ErrorNumber.noEntry)
            }
            var jail = ServerJail(user: ServiceUser(id: ids[0], group: ids[1]), directories: [words[3]])
            jail.bindsLowPorts = true
            jail.resolvesNames = false
            jail.program = program.path
            _ = try jail.enter()
            try program.replaceProcess(Array(words.dropFirst(5)))
        } catch {
            StandardStream.write(Array("\(error)\n".utf8), to: STDERR_FILENO)
            CurrentProcess.exit(1)
        }
    }
}
