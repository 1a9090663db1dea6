import KubernetesAPI
import Testing
import Wire

@testable import Scheduler

struct SchedulerSettingsTests {
    @Test(arguments: [
        ("profile: []", #"unknown field "profile""#),
        ("profiles: {}", "profiles: Invalid value: {}: must be a list"),
        ("percentageOfNodesToScore: 101", "percentageOfNodesToScore: Invalid value: 101: not in valid range [0, 100]"),
        ("podInitialBackoffSeconds: 11", "podInitialBackoffSeconds: Invalid value: 11: must not be greater than"),
        ("profiles: [{}, {}]", "profiles[0].schedulerName: Required value"),
        ("profiles: [{schedulerName: a}, {schedulerName: a}]", #"profiles[1].schedulerName: Invalid value: "a""#),
        (
            "profiles: [{plugins: {score: {enabled: [{name: Coscheduling}]}}}]",
            #"profiles[0].plugins.score.enabled[0].name: Invalid value: "Coscheduling": no such plugin"#
        ),
        ("profiles: [{plugins: {multiPoint: {disabled: [{name: '*'}]}}}]", "profiles[0].plugins: PrioritySort and"),
        (
            "profiles: [{pluginConfig: [{name: NodeResourcesFit, args: {scoringStrategy: {type: Most}}}]}]",
            #"profiles[0].pluginConfig[0].args.scoringStrategy.type: Invalid value: "Most""#
        ),
        (
            "profiles: [{pluginConfig: [{name: DynamicResources, args: {bindingTimeout: 1ms}}]}]",
            #"profiles[0].pluginConfig[0].args.bindingTimeout: Invalid value: "1ms": must be at least 1 second"#
        ),
        ("extenders: [{urlPrefix: 'ftp://a'}]", #"extenders[0].urlPrefix: Invalid value: "ftp://a""#),
        ("extenders: [{urlPrefix: 'http://a', prioritizeVerb: p}]", "extenders[0].weight: Required value"),
        (
            "extenders: [{urlPrefix: 'https://a', tlsConfig: {caFile: /ca}}]",
            #"extenders[0].tlsConfig.caFile: Invalid value: "/ca": no such file"#
        ),
        (
            "extenders: [{urlPrefix: 'https://a', tlsConfig: {caData: AAAA}}]",
            "extenders[0].tlsConfig.caData: holds no PEM block"
        ),
    ])
    func aProblemIsNamedWithFieldAndValue(fields: String, start: String) {
        let error = #expect(throws: ConfigurationError.self) { try SchedulerSettings(fields: fields) }
        #expect(error?.description.prefix(start.count) == start[...])
    }

    @Test func aSearchEndsWithEnoughNodesAndTheNextGoesOnFromThere() throws {
        let cluster = ClusterState()
        for number in 0..<1000 {
            cluster.set(
                try .init(
                    json: Array(#"{"metadata":{"name":"n\#(number)"},"status":{"allocatable":{"pods":"1"}}}"#.utf8)
                )
            )
        }
        let first = cluster.cycle(for: .init()).search()
        let second = cluster.cycle(for: .init()).search()
        #expect([first.count, second.count, Set(first + second).count] == [420, 420, 840])
        let all = try #require(try SchedulerSettings(fields: "percentageOfNodesToScore: 100").profiles.values.first)
        #expect(Set(cluster.cycle(for: .init(), profile: all).search()).count == 1000)
    }
}
