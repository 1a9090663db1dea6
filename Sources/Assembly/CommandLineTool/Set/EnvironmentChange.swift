internal import ClientSession
internal import KubernetesAPI

/// Changes to a list of environment variables.
struct EnvironmentChange {
    var added: [CoreV1.EnvVar] = []
    var removed: [String] = []

    /// Reads `KEY=VALUE` and `KEY-`.
    init(_ words: [String]) throws {
        for word in words {
            switch word.cut(at: "=") {
            case (let name, let value?) where !name.isEmpty: self.added.append(.init(name: name, value: value))
            case (let name, nil) where name.hasSuffix("-"): self.removed.append(String(name.dropLast()))
            default: throw CommandError("invalid env: \(word)")
            }
        }
    }

    /// Returns the changed list, in which a variable keeps its place.
    func apply(to variables: [CoreV1.EnvVar]) -> [CoreV1.EnvVar] {
        var result = variables
        for variable in self.added {
            // Of several with one name, the last counts.
            let place = result.lastIndex { $0.name == variable.name }
            if let place { result[place] = variable } else { result.append(variable) }
        }
        return result.filter { !self.removed.contains($0.name) }
    }
}
