/// The deletion propagation policy for an object's dependents.
package enum PropagationPolicy: String, Hashable, Sendable {
    case background = "Background"
    case foreground = "Foreground"
    case orphan = "Orphan"
}
