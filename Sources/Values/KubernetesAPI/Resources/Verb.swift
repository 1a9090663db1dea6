/// An API verb, as named in discovery and RBAC.
package enum Verb: String, Hashable, Sendable, CaseIterable {
    case create, delete, deletecollection, get, list, patch, update, watch
}
