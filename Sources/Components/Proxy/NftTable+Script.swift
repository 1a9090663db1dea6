extension NftTable {
    /// Returns the script that installs this table, replacing any table of the same name.
    package func replacementScript() -> String {
        // `delete` fails where there is no table, so it is added first; all of it takes effect at once or not at all.
        var lines = ["add", "delete", "add"].map { "\($0) table \(self.family.rawValue) \(self.name)" }
        lines += self.changes(from: NftTable(name: self.name))
        return lines.joined(separator: "\n") + "\n"
    }

    /// Returns the script that replaces the kernel's rules with this table's. Bulk and dynamic elements are kept, as
    /// are chains and collections of other names.
    func takeoverScript() -> String {
        let lines = self.changes(from: NftTable(name: self.name), isTakeover: true)
        return (["add table \(self.family.rawValue) \(self.name)"] + lines).joined(separator: "\n") + "\n"
    }

    /// Returns the script that turns `previous`, the table in the kernel, into this table; nil if they are equal.
    package func updateScript(from previous: NftTable) -> String? {
        let lines = self.changes(from: previous)
        return lines.isEmpty ? nil : lines.joined(separator: "\n") + "\n"
    }

    /// The commands of a transaction, ordered so that nothing refers to what is not there (yet or any more).
    private func changes(from previous: NftTable, isTakeover: Bool = false) -> [String] {
        var lines: [String] = []
        let table = "\(self.family.rawValue) \(self.name)"
        for (name, chain) in self.chains.sorted(by: { $0.key < $1.key }) where previous.chains[name] == nil {
            lines.append("add chain \(table) \(name)" + (chain.hook.map { " { \($0) }" } ?? ""))
        }
        for (name, collection) in self.collections.sorted(by: { $0.key < $1.key })
        where previous.collections[name] == nil {
            lines.append("add \(collection.kind) \(table) \(name) { typeof \(collection.type);\(collection.flags) }")
            if isTakeover, collection.isListed {
                lines.append("flush \(collection.kind) \(table) \(name)")
            }
        }
        for (name, collection) in self.collections.sorted(by: { $0.key < $1.key }) {
            let old = previous.collections[name]?.elements ?? [:]
            lines += collection.elementChanges(from: old, place: "\(table) \(name)")
        }
        for (name, chain) in self.chains.sorted(by: { $0.key < $1.key }) {
            let old = previous.chains[name]
            guard isTakeover || old?.rules ?? [] != chain.rules else { continue }
            if isTakeover || old != nil { lines.append("flush chain \(table) \(name)") }
            lines += chain.rules.map { "add rule \(table) \(name) \($0)" }
        }
        let gone = previous.chains.keys.filter { self.chains[$0] == nil }.sorted()
        let unused = previous.collections.filter { self.collections[$0.key] == nil }.sorted { $0.key < $1.key }
        // Everything is flushed before anything is deleted, because chains and maps may jump to chains.
        lines += gone.map { "flush chain \(table) \($0)" }
        lines += unused.filter(\.value.isMap).map { "flush map \(table) \($0.key)" }
        lines += gone.map { "delete chain \(table) \($0)" }
        lines += unused.map { "delete \($0.value.kind) \(table) \($0.key)" }
        return lines
    }
}

extension NftTable.Collection {
    fileprivate var kind: String {
        self.isMap ? "map" : "set"
    }

    fileprivate var flags: String {
        switch self.content {
        case .keys, .bulk: ""
        case .ranges: " flags interval;"
        case .dynamic: " flags dynamic,timeout;"
        }
    }

    /// An element with a new value is taken out and put in anew: a map's element cannot be changed.
    fileprivate func elementChanges(from old: [String: String], place: String) -> [String] {
        let removed = old.filter { self.elements[$0.key] != $0.value }.map { self.text(key: $0.key, value: $0.value) }
        let added = self.elements.filter { old[$0.key] != $0.value }.map { self.text(key: $0.key, value: $0.value) }
        var lines: [String] = []
        if !removed.isEmpty { lines.append("delete element \(place) { \(removed.sorted().joined(separator: ", ")) }") }
        if !added.isEmpty { lines.append("add element \(place) { \(added.sorted().joined(separator: ", ")) }") }
        return lines
    }

    private func text(key: String, value: String) -> String {
        self.isMap ? "\(key) : \(value)" : key
    }
}
