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
        // In this order, the mounts within a mount follow it directly.
        let order = places.indices.sorted { places[$0].lexicographicallyPrecedes(places[$1]) { $0 < $1 } }
        var enclosing = [Int]()
        var found = [NestedMount]()
        for inner in order {
            let place = places[inner]
            while let outer = enclosing.last {
                let depth = places[outer].count
                if depth < place.count, Array(place[..<depth]) == places[outer] {
                    found.append(NestedMount(inner: inner, outer: outer, names: Array(place[depth...])))
                    break
                }
                enclosing.removeLast()
            }
            enclosing.append(inner)
        }
        return found.sorted { $0.inner < $1.inner }
    }

    /// Splits a path, and resolves `.` and `..`. A path that is too long to be mounted has no components.
    private static func components(_ path: String) -> [String] {
        path.utf8.count < VariableExpansion.pathBytesMax ? path.pathNames : []
    }
}
