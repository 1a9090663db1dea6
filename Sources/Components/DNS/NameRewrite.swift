internal import Core

/// A `rewrite name` rule of a Corefile. The answer always bears the name that was asked for, as with `answer auto`.
struct NameRewrite: Equatable, Sendable {
    private enum Change: Equatable, Sendable {
        case exact(WireName, to: WireName)
        case prefix(String, to: String)
        case suffix(String, to: String)
        case substring(String, to: String)
        case regex(NamePattern, to: String)
    }

    private let change: Change

    /// Reads `rewrite [stop] name [KIND] FROM TO [answer …]`, whose words may be in a block; nil for anything else.
    init?(_ plugin: CorefileDirective) {
        let all = (plugin.arguments + plugin.block.flatMap(\.words)).map(CorefileDirective.unquoted)
        var words = Array(all.trimmingPrefix(["stop"]).prefix { $0 != "answer" })
        if words.count == 3 { words.insert("exact", at: 1) }
        guard words.count == 4, words[0] == "name", let change = Self.change(words[1], words[2], to: words[3]) else {
            return nil
        }
        self.change = change
    }

    private static func change(_ kind: String, _ old: String, to new: String) -> Change? {
        func rooted(_ text: String) -> String { (text.hasSuffix(".") ? text : text + ".").lowercased() }
        switch kind {
        case "exact": return WireName(old).flatMap { old in WireName(new).map { .exact(old, to: $0) } }
        case "prefix": return .prefix(old.lowercased(), to: new)
        case "suffix": return .suffix(rooted(old), to: rooted(new))
        case "substring": return .substring(old.lowercased(), to: new)
        case "regex": return NamePattern(old).map { .regex($0, to: new) }
        default: return nil
        }
    }

    /// Returns the name to look up in the place of another; nil if the rule is not for it.
    func apply(to name: WireName) -> WireName? {
        switch self.change {
        case .exact(let old, let new):
            return name == old ? new : nil
        case .prefix(let old, let new):
            return name.text.hasPrefix(old) ? WireName(new + name.text.dropFirst(old.count)) : nil
        case .suffix(let old, let new):
            return name.text.hasSuffix(old) ? WireName(name.text.dropLast(old.count) + new) : nil
        case .substring(let old, let new):
            return name.text.contains(old) ? WireName(name.text.replacing(old, with: new)) : nil
        case .regex(let pattern, let new):
            return pattern.fill([new], matching: name)?.first.flatMap { WireName($0) }
        }
    }
}
