internal import SwiftASN1

/// The fields of a DER structure, which are taken one after the other. As in Go, fields that nobody takes are ignored.
struct DERFields {
    /// The first byte of an element, which has its class, its form and its number (X.690 §8.1.2).
    enum Tag {
        static let boolean: UInt8 = 1
        static let integer: UInt8 = 2
        static let bitString: UInt8 = 3
        static let octetString: UInt8 = 4
        static let objectID: UInt8 = 6
        static let sequence: UInt8 = 0x30
        static let set: UInt8 = 0x31

        static func primitive(_ number: UInt8) -> UInt8 { 0x80 | number }
        static func constructed(_ number: UInt8) -> UInt8 { 0xA0 | number }
    }

    private var nodes: ArraySlice<ASN1Node>
    /// The structure's name in errors.
    private let name: String

    /// Parses one element, which becomes the only field.
    init(_ der: ArraySlice<UInt8>, named name: String) throws(CertificateError) {
        guard let node = try? DER.parse(der) else { throw .malformed(name) }
        self.nodes = [node]
        self.name = name
    }

    /// Takes the children of an element; a primitive one has none.
    init(of node: ASN1Node, named name: String) {
        self.nodes = if case .constructed(let children) = node.content { ArraySlice(children) } else { [] }
        self.name = name
    }

    var isEmpty: Bool { self.nodes.isEmpty }
    var failure: CertificateError { .malformed(self.name) }

    /// True if the next field has this tag.
    func has(_ tag: UInt8) -> Bool { self.nodes.first?.tag == tag }

    /// Takes the next field. X.509 has no tag numbers above 30.
    mutating func next(_ tag: UInt8? = nil) throws(CertificateError) -> ASN1Node {
        guard let node = self.nodes.popFirst(), node.identifier.tagNumber < 31, node.tag == tag ?? node.tag else {
            throw self.failure
        }
        return node
    }

    mutating func optional(_ tag: UInt8) -> ASN1Node? { self.has(tag) ? self.nodes.popFirst() : nil }

    /// Takes a constructed field, and returns its fields.
    mutating func enter(_ tag: UInt8 = Tag.sequence, named name: String? = nil) throws(CertificateError) -> DERFields {
        DERFields(of: try self.next(tag), named: name ?? self.name)
    }

    /// Takes a SEQUENCE OF SEQUENCE, or a structure like it, and returns the fields of each element.
    mutating func list(_ tag: UInt8 = Tag.sequence, of element: UInt8 = Tag.sequence) throws(CertificateError)
        -> [DERFields]
    {
        var list = try self.enter(tag)
        var elements = [DERFields]()
        while !list.isEmpty { elements.append(try list.enter(element)) }
        return elements
    }

    /// Takes a BOOLEAN whose default is false.
    mutating func flag() throws(CertificateError) -> Bool {
        self.has(Tag.boolean) ? try self.value(Tag.boolean) : false
    }

    mutating func integer(_ tag: UInt8 = Tag.integer) throws(CertificateError) -> Int { try self.value(tag) }

    mutating func bits() throws(CertificateError) -> ASN1BitString { try self.value(Tag.bitString) }

    /// Takes a BIT STRING of whole bytes.
    mutating func bitsAsBytes() throws(CertificateError) -> ArraySlice<UInt8> {
        let bits = try self.bits()
        guard bits.paddingBits == 0 else { throw self.failure }
        return bits.bytes
    }

    /// Takes an INTEGER of any size that is not negative, and returns its bytes without leading zeros.
    mutating func magnitude() throws(CertificateError) -> ArraySlice<UInt8> {
        let bytes = try self.next(Tag.integer).bytes
        let isPadded = bytes.first == 0 && (bytes.dropFirst().first ?? 0x80) < 0x80
        guard let first = bytes.first, first < 0x80, !isPadded else { throw self.failure }
        return bytes.drop { $0 == 0 }
    }

    /// Takes an OBJECT IDENTIFIER, whose arcs must fit into 31 bits as in Go.
    mutating func objectID() throws(CertificateError) -> ASN1ObjectIdentifier {
        let identifier: ASN1ObjectIdentifier = try self.value(Tag.objectID)
        guard identifier.oidComponents.allSatisfy({ $0 <= Int32.max }) else { throw self.failure }
        return identifier
    }

    private mutating func value<Value: DERImplicitlyTaggable>(_ tag: UInt8) throws(CertificateError) -> Value {
        let node = try self.next(tag)
        guard let value = try? Value(derEncoded: node, withIdentifier: node.identifier) else { throw self.failure }
        return value
    }
}

extension ASN1Node {
    /// The element's first byte.
    var tag: UInt8 { self.encodedBytes.first ?? 0 }

    /// The content of a primitive element; empty for a constructed one.
    var bytes: ArraySlice<UInt8> { if case .primitive(let bytes) = self.content { bytes } else { [] } }
}
