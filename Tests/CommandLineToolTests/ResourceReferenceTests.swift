import KubernetesAPI
import KubernetesClient
import Testing

@testable import ClientSession

@Suite struct ResourceReferenceTests {
    @Test(
        arguments: [
            (["pods"], ["pods"], [[]]),
            (["po", "a", "b"], ["pods"], [["a", "b"]]),
            (["deploy/web", "svc/web"], ["deployments", "services"], [["web"], ["web"]]),
            (["po,svc", "x"], ["pods", "services"], [["x"], ["x"]]),
            (["deployments.apps"], ["deployments"], [[]]),
            (["Deployment.v1.apps"], ["deployments"], [[]]),
        ] as [([String], [String], [[String]])]
    )
    func readsKindsAndNames(arguments: [String], resources: [String], names: [[String]]) throws {
        let references = try ResourceReference.parse(arguments, in: .builtIn)
        #expect(references.map(\.resource.plural) == resources)
        #expect(references.map(\.names) == names)
    }

    @Test func saysWhatItDoesNotKnow() {
        #expect { try ResourceReference.parse(["widgets"], in: .builtIn) } throws: {
            ($0 as? CommandError)?.message == "the server doesn't have a resource type \"widgets\""
        }
    }

    private func served() throws -> ServedResources {
        ServedResources(try FakeServer.discovery.map { try .init(json: $0.encoded) })
    }

    @Test(arguments: [
        "widgets", "widget", "Widget", "wi", "widgets.example.org", "widget.example.org", "widgets.v1.example.org",
        "wi.exam",
    ])
    func findsCustomResourcesByDiscovery(name: String) throws {
        let references = try ResourceReference.parse([name, "one"], in: self.served())
        #expect(references.map(\.resource.groupResource.description) == ["widgets.example.org"])
        #expect(references.map(\.resource.objectPrefix) == ["widget.example.org"])
    }

    @Test func aCategoryStandsForAllOfItsResources() throws {
        let custom = try ResourceReference.parse(["all"], in: self.served())
        #expect(custom.map(\.resource.plural) == ["configmaps", "widgets"])
        // Each of them in the version that the server prefers.
        let plurals = try ResourceReference.parse(["all"], in: .builtIn).map(\.resource.plural)
        #expect(plurals.count == Set(plurals).count)
    }

    @Test(arguments: [
        (["widgets.v1", "x"], "the server doesn't have a resource type \"widgets\" in group \"v1\""),
        ([""], "the server doesn't have a resource type \"\""),
        (["cm,,widgets"], "the server doesn't have a resource type \"\""),
        (["."], "the server doesn't have a resource type \"\""),
        (["/"], "arguments in resource/name form must have a single resource and name"),
        (["cm/"], "arguments in resource/name form must have a single resource and name"),
        (["cm//a"], "arguments in resource/name form may not have more than one slash"),
        (["cm", ""], "resource name may not be empty"),
        ([], "Required resource not specified."),
    ])
    func refusesWhatNamesNothing(arguments: [String], message: String) throws {
        let served = try self.served()
        #expect { try ResourceReference.parse(arguments, in: served) } throws: {
            ($0 as? CommandError)?.message == message
        }
    }
}
