internal import KubernetesAPI

/// Chooses among objects that an annotation makes the default of their kind.
enum DefaultChoice {
    /// Returns the name of the default object. The newest wins, so that an administrator can replace a default without
    /// a gap; ties go to the first by name.
    static func name(among all: [MetaV1.ObjectMeta], marks: [String]) -> String? {
        let marked = all.filter { meta in marks.contains { meta.annotations[$0] == "true" } }
        return marked.min { left, right in
            let older = left.creationTimestamp.instant
            let newer = right.creationTimestamp.instant
            return older == newer ? left.name < right.name : older > newer
        }?.name
    }
}
