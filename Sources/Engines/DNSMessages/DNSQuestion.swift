/// A DNS question: a name and a record type.
package struct DNSQuestion: Hashable, Sendable {
    /// The Internet class (IN), the only class in use.
    package static let internet: UInt16 = 1

    /// The name asked for.
    package var name: DNSName
    /// The type of records asked for.
    package var type: DNSType
    /// The class, in practice `internet`.
    package var recordClass: UInt16

    /// Asks for records of a type at a name.
    package init(name: DNSName, type: DNSType, recordClass: UInt16 = DNSQuestion.internet) {
        self.name = name
        self.type = type
        self.recordClass = recordClass
    }
}
