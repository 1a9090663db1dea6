/// Lexical operations on slash-separated paths, which never touch the file system.
enum SlashPath {
    /// The shortest path that means the same: no double slashes, no `.`, no `..` but at the beginning.
    static func clean(_ path: String) -> String {
        let isAbsolute = path.hasPrefix("/")
        var parts: [Substring] = []
        for part in path.split(separator: "/") where part != "." {
            if part != ".." {
                parts.append(part)
            } else if let last = parts.last, last != ".." {
                parts.removeLast()
            } else if !isAbsolute {
                parts.append(part)
            }
        }
        let text = (isAbsolute ? "/" : "") + parts.joined(separator: "/")
        return text.isEmpty ? "." : text
    }

    /// One path below another.
    static func join(_ path: String, _ other: String) -> String {
        if path.isEmpty { return other.isEmpty ? "" : self.clean(other) }
        return self.clean(other.isEmpty ? path : "\(path)/\(other)")
    }

    /// A path's parent directory.
    static func directory(_ path: String) -> String {
        guard let slash = path.lastIndex(of: "/") else { return "." }
        return self.clean("\(path[..<slash])/")
    }

    /// The last name of a path.
    static func base(_ path: String) -> String {
        if path.isEmpty { return "." }
        return path.split(separator: "/").last.map(String.init) ?? "/"
    }

    /// Returns a path without the leading `../` and `/` that would lead out of the base directory.
    static func withoutShortcuts(_ path: String) -> String {
        var path = path[...]
        while path.hasPrefix("../") { path = path.dropFirst(3) }
        if path == "." || path == ".." { return "" }
        return String(path.hasPrefix("/") ? path.dropFirst() : path)
    }

    /// True if a clean relative path leads out of the directory in which it begins.
    static func leadsOut(_ path: String) -> Bool { path == ".." || path.hasPrefix("../") }
}
