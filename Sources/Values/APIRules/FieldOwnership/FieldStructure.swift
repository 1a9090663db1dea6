/// The granularity of field ownership within a value.
package enum FieldStructure: Hashable, Sendable {
    /// Owned as a whole: scalars, and what the schema declares atomic.
    case whole(FieldScalar)
    /// Each member is owned.
    case members
    /// A list of scalars without order: each is owned.
    case set
    /// A list of objects that are identified by these key members. Each element and its members are owned separately.
    case keyed([String])
    /// A value without a schema. The members of an object are owned separately; anything else is owned as a whole.
    case free
}

/// The possible types of an atomic value.
package enum FieldScalar: Hashable, Sendable {
    case string, number, bool, list, object
    /// Anything: amounts, times, raw JSON.
    case any
}
