internal import Core

/// A container's mount that lies within another of its mounts. Pure.
struct NestedMount: Hashable {
    /// The indices of the mount, and of the closest one that encloses it.
    let inner: Int
    let outer: Int
    /// The path from the outer mount to the inner one.
    let names: [String]

    /// Finds the nested mounts among a container's mount paths.
    static func all(among paths: [String]) -> [NestedMount] {
        let places = paths.map(Self.components)
        var indices = TextMap<Int>()
        for (index, place) in places.enumerated() { indices[place.joined(separator: "/")] = index }
        return places.enumerated().compactMap { inner, place in
            for depth in place.indices.reversed() {
                guard let outer = indices[place[..<depth].joined(separator: "/")] else { continue }
                return NestedMount(inner: inner, outer: outer, names: Array(place[depth...]))
            }
            return nil
        }
    }

    /// Splits a path, and resolves `.` and `..`. A path that is too long to be mounted has no components.
    private static func components(_ path: String) -> [String] {
        guard path.utf8.count < VariableExpansion.pathBytesMax else { return [] }
        var names: [String] = []
        for name in path.split(separator: "/") where name != "." {
            if name == ".." { _ = names.popLast() } else { names.append(String(name)) }
        }
        return names
    }
}
