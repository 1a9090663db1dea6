internal import CYAML

/// A node of a YAML document as it is written: scalars and aliases are not yet resolved.
struct YAMLNode {
    enum Content {
        case scalar(String, isPlain: Bool, tag: String)
        case sequence([YAMLNode])
        case mapping([(key: YAMLNode, value: YAMLNode)])
        case alias(String)
    }

    var content: Content
    var anchor: String?
    /// The line on which it begins, from 1.
    var line: Int
}

/// libyaml's event parser, making trees of at most `JSONParser.depthMax` levels.
final class YAMLParser {
    /// The limits on `%TAG` directives, whose number and length multiply the cost of every tag. Manifests have none.
    private static let tagDirectivesMax = (count: 64, bytes: 128)

    // libyaml keeps pointers to both, so neither may move.
    private let parser = UnsafeMutablePointer<yaml_parser_t>.allocate(capacity: 1)
    private let input: UnsafeMutablePointer<UInt8>

    init(_ bytes: [UInt8]) throws(YAMLError) {
        try Self.checkDirectives(in: bytes)
        self.input = .allocate(capacity: bytes.count)
        self.input.initialize(from: bytes, count: bytes.count)
        let result = yaml_parser_initialize(self.parser)
        precondition(result == 1, "libyaml has memory for a parser")
        yaml_parser_set_input_string(self.parser, self.input, bytes.count)
    }

    deinit {
        yaml_parser_delete(self.parser)
        self.parser.deallocate()
        self.input.deallocate()
    }

    /// The root of the next document; nil at the end of the text.
    func nextDocument() throws(YAMLError) -> YAMLNode? { try self.nextNode(depth: 1) }

    /// Parses the next node; nil at the end of the enclosing collection or of the text.
    private func nextNode(depth: Int) throws(YAMLError) -> YAMLNode? {
        var event = yaml_event_t()
        guard yaml_parser_parse(self.parser, &event) == 1 else { throw self.failure }
        defer { yaml_event_delete(&event) }
        let line = event.start_mark.line + 1
        switch event.type {
        case YAML_STREAM_START_EVENT, YAML_DOCUMENT_START_EVENT, YAML_DOCUMENT_END_EVENT:
            return try self.nextNode(depth: depth)
        case YAML_ALIAS_EVENT:
            return YAMLNode(content: .alias(Self.text(event.data.alias.anchor) ?? ""), line: line)
        case YAML_SCALAR_EVENT:
            let scalar = event.data.scalar
            let content = YAMLNode.Content.scalar(
                String(decoding: UnsafeBufferPointer(start: scalar.value, count: scalar.length), as: UTF8.self),
                isPlain: scalar.style == YAML_PLAIN_SCALAR_STYLE,
                tag: Self.text(scalar.tag) ?? ""
            )
            return YAMLNode(content: content, anchor: Self.text(scalar.anchor), line: line)
        case YAML_SEQUENCE_START_EVENT:
            let nodes = try self.children(depth: depth)
            return YAMLNode(content: .sequence(nodes), anchor: Self.text(event.data.sequence_start.anchor), line: line)
        case YAML_MAPPING_START_EVENT:
            let nodes = try self.children(depth: depth)
            let pairs = stride(from: 1, to: nodes.count, by: 2).map { (key: nodes[$0 - 1], value: nodes[$0]) }
            return YAMLNode(content: .mapping(pairs), anchor: Self.text(event.data.mapping_start.anchor), line: line)
        default: return nil
        }
    }

    private func children(depth: Int) throws(YAMLError) -> [YAMLNode] {
        guard depth <= JSONParser.depthMax else { throw .tooDeep }
        var nodes: [YAMLNode] = []
        while let node = try self.nextNode(depth: depth + 1) { nodes.append(node) }
        return nodes
    }

    private static func checkDirectives(in bytes: [UInt8]) throws(YAMLError) {
        // The last bytes of what a directive can follow: LF, CR, U+0085, U+2028, U+2029 and the byte order mark.
        let breaks: [UInt8] = [0x0A, 0x0D, 0x85, 0xA8, 0xA9, 0xBF]
        var rest = bytes[...]
        var count = 0
        while let start = rest.firstIndex(of: UInt8(ascii: "%")) {
            rest = bytes[(start + 1)...]
            guard rest.starts(with: "TAG".utf8), start == 0 || breaks.contains(bytes[start - 1]) else { continue }
            count += 1
            let length = rest.prefix { $0 != 0x0A && $0 != 0x0D }.count
            guard count <= Self.tagDirectivesMax.count, length <= Self.tagDirectivesMax.bytes else {
                throw YAMLError(code: .unsupported, message: "yaml: too many or too long %TAG directives")
            }
        }
    }

    private var failure: YAMLError {
        let state = self.parser.pointee
        let problem = state.problem.map { String(cString: $0) } ?? "out of memory"
        // libyaml's reader, which checks the characters, does not count lines.
        let place = state.error == YAML_READER_ERROR ? "" : "line \(state.problem_mark.line + 1): "
        return YAMLError(code: .syntax, message: "yaml: \(place)\(problem)")
    }

    private static func text(_ string: UnsafeMutablePointer<UInt8>?) -> String? { string.map { String(cString: $0) } }
}
