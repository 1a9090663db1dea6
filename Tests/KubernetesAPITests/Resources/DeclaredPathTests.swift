import Testing
import Wire

@testable import APIRules
@testable import KubernetesAPI

/// Field paths and group names are text, which the compiler does not check.
struct DeclaredPathTests {
    private func expectFields(_ paths: [String], in schema: MessageSchema) {
        let unknown = paths.filter { MessagePath(schema, $0)?.numbers.isEmpty ?? true }
        #expect(unknown.isEmpty, "\(schema.name)")
    }

    @Test func strategiesNameFields() {
        for resource in ResourceTable.builtIn.resources {
            self.expectFields(resource.strategy.generationPaths.filter { $0 != "*" }, in: resource.schema)
            for paths in resource.strategy.resetPaths.values { self.expectFields(paths, in: resource.schema) }
        }
    }

    @Test func selectableFieldsExist() {
        for (schema, fields) in SelectableFields.fields { self.expectFields(fields.map(\.path), in: schema) }
    }

    @Test func immutableFieldsExist() {
        for (schema, fields) in ImmutableFields.table { self.expectFields(fields.map(\.path), in: schema) }
    }

    @Test func resourcesAreKindsOfDeclaredGroups() {
        let (groups, resources) = ResourceTable.builtIn
        #expect(Set(resources.map(\.apiVersion)) == Set(groups.map(\.apiVersion)))
        #expect(Set(resources.map(\.groupVersionResource)).count == resources.count)
        for resource in resources {
            #expect(resource.schema.isKind, "\(resource.plural)")
            for part in resource.subresources { #expect(part.schema != nil, "\(resource.plural)/\(part.name)") }
        }
    }
}
