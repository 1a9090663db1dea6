/// One step of a finding's remedy, in a form that a program can follow. It does no I/O.
package struct RemedyStep: Codable, Hashable, Sendable {
    /// The thing to do.
    package enum Action: String, Codable, Sendable {
        /// Run `command` in a shell, as root.
        case run
        /// Run the command that the step before has printed, with `arguments` after it.
        case runPrinted
        /// Wait, because Martlet fixes the problem by itself.
        case wait
        /// Free space on the disk of `path`.
        case freeSpace
        /// Bring back the disk of `path`, which hangs or is not mounted.
        case restoreDisk
        /// Power the machine on, and connect it to the others.
        case restoreMachine
        /// Set the machine's clock right.
        case setClock
        /// Delete objects, so that the store has room again.
        case deleteObjects
        /// Follow `text`, which takes a person's judgement.
        case manual
    }

    /// A fact that only the operator knows. Steps with different conditions are alternatives, and those that come
    /// earlier risk less data.
    package enum Condition: String, Codable, Sendable {
        /// The machines that the finding is about will not come back.
        case machineLost
        /// The data that the finding is about will not come back.
        case dataLost
        /// The machine's clock is right.
        case clockRight
        /// The restore on this machine is to replace the cluster, and is not only a trial of a backup.
        case noRehearsal = "noTrial"
        /// The operation that the finding is about is to be finished.
        case stillWanted
        /// That operation is to be given up.
        case noLongerWanted
    }

    var action: Action
    /// The node on whose machine the step is taken; nil for the machine that has reported the finding.
    package var node: String?
    /// True if the step is taken on any control plane that works, instead of on `node`.
    package var isOnControlPlane: Bool?
    package var command: String?
    var arguments: String?
    var path: String?
    /// The step in words; nil if `action` says it all.
    package var text: String?
    /// Nil for the steps that are to be tried first.
    package var condition: Condition?

    package init(
        action: Action,
        node: String? = nil,
        command: String? = nil,
        arguments: String? = nil,
        path: String? = nil,
        text: String? = nil
    ) {
        self.action = action
        self.node = node
        self.command = command
        self.arguments = arguments
        self.path = path
        self.text = text
    }

    package static func run(_ command: String, on node: String? = nil) -> Self {
        Self(action: .run, node: node, command: command)
    }

    /// Returns the step that runs a command of Martlet's on the cluster that this process works on.
    package static func run(_ command: SuggestedCommand) -> Self { .run(command.line()) }

    package static func manual(_ text: String) -> Self { Self(action: .manual, text: text) }

    package static func wait(_ text: String) -> Self { Self(action: .wait, text: text) }

    /// The same step, to be taken only under a condition.
    package func only(if condition: Condition) -> Self {
        var step = self
        step.condition = condition
        return step
    }

    /// The same step as another machine reads it, if `node` has reported it.
    func on(_ node: String) -> Self {
        var step = self
        if self.isOnControlPlane != true { step.node = self.node ?? node }
        return step
    }

    /// Returns steps as a sentence; nil if there are none. A single command stands alone, so that it can be pasted.
    static func sentence(_ steps: [Self]) -> String? {
        guard let first = steps.first else { return nil }
        if let command = first.command, steps == [.run(command)] { return command }
        var sentence = first.opening + first.words
        for (former, step) in zip(steps, steps.dropFirst()) {
            sentence += (step.condition == former.condition ? ", then " : "; " + step.opening) + step.words
        }
        return sentence
    }

    private var opening: String {
        switch self.condition {
        case nil: ""
        case .machineLost: "if that is not possible, "
        case .clockRight: "if the clock is right, "
        case .noRehearsal: "unless this is only a trial of a backup, "
        case .stillWanted: "to resume it, "
        case .noLongerWanted: "to abandon it, "
        case .dataLost: "if the data cannot be got back, "
        }
    }

    /// The step as a part of a sentence, without its condition.
    package var words: String {
        if let text { return text }
        let place = self.isOnControlPlane == true ? " on a control plane" : self.node.map { " on \($0)" } ?? ""
        let addition = self.arguments.map { ", with `\($0)`" } ?? ""
        return switch self.action {
        case .run: "run `\(self.command ?? "")`\(place)"
        case .runPrinted: "run the line that it prints\(self.node == nil ? " here" : place)\(addition)"
        case .freeSpace: "free some space on the disk of \(self.path ?? "")\(place)"
        case .restoreDisk: "bring back the disk of \(self.path ?? "")\(place)"
        case .restoreMachine: "start or reconnect \(self.node ?? "this machine")"
        case .setClock: "set the clock\(place), as with `timedatectl set-ntp true`"
        case .deleteObjects: "delete objects that you do not need"
        case .wait, .manual: "wait"
        }
    }
}
