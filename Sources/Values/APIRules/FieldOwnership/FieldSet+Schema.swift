internal import Documents

extension FieldSet {
    /// Creates the set of fields that a value specifies: scalars, atomic values, list elements and map keys. A struct
    /// is represented only by its fields, unless it is empty and has nothing else to own.
    package init<Schema: OwnershipSchema>(of tree: JSONTree<Schema>) {
        self = Self.fields(of: tree.value, tree.schema).inside
    }

    private static func fields<Schema: OwnershipSchema>(
        of value: JSONValue,
        _ schema: Schema
    ) -> (isOwned: Bool, inside: FieldSet) {
        switch schema.structure(of: value) {
        case .whole: return (true, FieldSet())
        case .members, .free:
            guard case .object(let object) = value else { return (false, FieldSet()) }
            var nodes: [Node] = []
            nodes.reserveCapacity(object.count)
            for member in object.membersByName {
                guard let rules = schema.member(member.key) else { continue }
                let (isOwned, inside) = Self.fields(of: member.value, rules)
                let isEmpty = member.value.isNull || member.value.object?.isEmpty == true
                let isMember = isOwned || isEmpty || !schema.declares(member.key)
                nodes.append(Node(.member(member.key), isMember: isMember, children: inside))
            }
            return (false, FieldSet(nodes))
        case .set, .keyed:
            let elements = JSONTree(value, schema).elements
            guard let steps = JSONTree(value, schema).steps(to: elements) else { return (false, FieldSet()) }
            var nodes: [Node] = []
            nodes.reserveCapacity(steps.count)
            var places = [FieldPathElement: Int](minimumCapacity: steps.count)
            for (step, element) in zip(steps, elements) {
                let earlier = places.updateValue(nodes.count, forKey: step)
                // Elements with duplicate keys are recorded once, without their fields, which belong to no single one.
                if let earlier { nodes[earlier] = Node(step, isMember: false) }
                let inside = earlier == nil ? Self.fields(of: element.value, element.schema).inside : FieldSet()
                nodes.append(Node(step, isMember: true, children: inside))
            }
            return (false, FieldSet(nodes))
        }
    }

    /// Returns the set with all structs added that enclose its fields.
    func withStructs<Schema: OwnershipSchema>(_ schema: Schema?) -> FieldSet {
        FieldSet(
            sorted: self.nodes.map { node in
                var node = node
                switch node.element {
                case .member(let name):
                    if !node.children.isEmpty, schema?.declares(name) == true { node.isMember = true }
                    node.children = node.children.withStructs(schema?.member(name))
                case .keyed: node.children = node.children.withStructs(schema?.element)
                case .value, .index: break
                }
                return node
            }
        )
    }
}
