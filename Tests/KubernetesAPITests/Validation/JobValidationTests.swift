import APIRules
import KubernetesAPI
import Testing
import Wire

struct JobValidationTests {
    private static let template =
        #""template":{"spec":{"restartPolicy":"Never","containers":[{"name":"c","image":"i"}]}}"#

    private static func job(_ spec: String) -> String {
        """
        {"metadata":{"name":"j","namespace":"n"},
        "spec":{"manualSelector":true,"selector":{},\(spec.isEmpty ? "" : spec + ",")\(Self.template)}}
        """
    }

    private static let codes = #""onExitCodes":{"operator":"In","values":[1]}"#

    @Test(arguments: [
        (#""completions":5,"completionMode":"Indexed","backoffLimitPerIndex":1,"maxFailedIndexes":3"#, []),
        (
            #""completionMode":"x""#,
            [#"spec.completionMode: Unsupported value: "x": supported values: "NonIndexed", "Indexed""#]
        ),
        (
            #""parallelism":100001,"completionMode":"Indexed""#,
            [
                "spec.completions: Required value: when completion mode is Indexed",
                "spec.parallelism: Invalid value: 100001: must be less than or equal to 100000 when completion mode is "
                    + "Indexed",
            ]
        ),
        (
            #""maxFailedIndexes":-1"#,
            [
                "spec.maxFailedIndexes: Invalid value: -1: must be greater than or equal to 0",
                "spec.backoffLimitPerIndex: Required value: when maxFailedIndexes is specified",
                "spec.maxFailedIndexes: Invalid value: -1: requires indexed completion mode",
            ]
        ),
        (
            #""completions":100001,"completionMode":"Indexed","backoffLimitPerIndex":1"#,
            ["spec.maxFailedIndexes: Required value: must be specified when completions is above 100000"]
        ),
        (#""managedBy":"acme.io/manager""#, []),
        (
            #""managedBy":"manager""#,
            [
                #"spec.managedBy: Invalid value: "manager": must be a domain-prefixed path (such as "acme.io/foo")"#
            ]
        ),
        (#""podFailurePolicy":{"rules":[{"action":"FailJob",\#(Self.codes)}]}"#, []),
        (
            #""podReplacementPolicy":"TerminatingOrFailed","#
                + #""podFailurePolicy":{"rules":[{"action":"Count",\#(codes)}]}"#,
            [#"spec.podReplacementPolicy: Unsupported value: "TerminatingOrFailed": supported values: "Failed""#]
        ),
        (
            #""podReplacementPolicy":"x""#,
            [
                #"spec.podReplacementPolicy: Unsupported value: "x": supported values: "Failed", "TerminatingOrFailed""#
            ]
        ),
    ])
    func specifications(spec: String, expected: [String]) throws {
        #expect(try creationErrors(BatchV1.Job.self, Self.job(spec)) == expected)
    }

    @Test(arguments: [
        (#"{"action":"Ignore","onPodConditions":[{"type":"DisruptionTarget"}]}"#, []),
        (
            #"{"action":"FailIndex"}"#,
            [
                #".action: Invalid value: "FailIndex": requires the backoffLimitPerIndex to be set"#,
                ": Invalid value: specifying one of OnExitCodes and OnPodConditions is required",
            ]
        ),
        (
            #"{"onPodConditions":[{"type":"a","status":"x"}],\#(Self.codes)}"#,
            [
                #".action: Required value: valid values: ["Count" "FailIndex" "FailJob" "Ignore"]"#,
                #".onPodConditions[0].status: Unsupported value: "x": supported values: "False", "True", "Unknown""#,
                ": Invalid value: specifying both OnExitCodes and OnPodConditions is not supported",
            ]
        ),
        (
            #"{"action":"Count","onExitCodes":{"containerName":"x","operator":"In","values":[2,0,2]}}"#,
            [
                #".onExitCodes.containerName: Invalid value: "x": must be one of the container or initContainer names "#
                    + "in the pod template",
                ".onExitCodes.values[1]: Invalid value: 0: must not be 0 for the In operator",
                ".onExitCodes.values[2]: Duplicate value: 2",
                ".onExitCodes.values: Invalid value: [2,0,2]: must be ordered",
            ]
        ),
        (
            #"{"action":"Count","onExitCodes":{}}"#,
            [
                #".onExitCodes.operator: Required value: valid values: ["In" "NotIn"]"#,
                ".onExitCodes.values: Invalid value: null: at least one value is required",
            ]
        ),
    ])
    func failureRules(rule: String, expected: [String]) throws {
        let errors = try creationErrors(BatchV1.Job.self, Self.job(#""podFailurePolicy":{"rules":[\#(rule)]}"#))
        #expect(errors == expected.map { "spec.podFailurePolicy.rules[0]\($0)" })
    }

    @Test(arguments: [
        (#"[{"succeededIndexes":"0,2-4","succeededCount":3},{"succeededCount":1}]"#, []),
        ("[]", [": Required value: at least one rules must be specified when the successPolicy is specified"]),
        ("[{}]", ["[0]: Required value: at least one of succeededCount or succeededIndexes must be specified"]),
        (
            #"[{"succeededIndexes":"1","succeededCount":7}]"#,
            [
                "[0].succeededCount: Invalid value: 7: must be less than or equal to 5 (the number of specified "
                    + "completions)",
                "[0].succeededCount: Invalid value: 7: must be less than or equal to 1 (the number of indexes in the "
                    + "specified succeededIndexes field)",
            ]
        ),
        (#"[{"succeededIndexes":"5"}]"#, [Self.indexes("5", #"too large index: "5""#)]),
        (#"[{"succeededIndexes":"a"}]"#, [Self.indexes("a", #"cannot convert string to integer for index: "a""#)]),
        (#"[{"succeededIndexes":"2,1"}]"#, [Self.indexes("2,1", "non-increasing order, previous: 2, current: 1")]),
        (
            #"[{"succeededIndexes":"1-2-3"}]"#,
            [
                Self.indexes(
                    "1-2-3",
                    #"the fragment "1-2-3" violates the requirement that an index interval can have at most two "#
                        + "parts separated by '-'"
                )
            ]
        ),
    ])
    func successRules(rules: String, expected: [String]) throws {
        let spec = #""completions":5,"completionMode":"Indexed","successPolicy":{"rules":\#(rules)}"#
        #expect(
            try creationErrors(BatchV1.Job.self, Self.job(spec)) == expected.map { "spec.successPolicy.rules\($0)" }
        )
    }

    private static func indexes(_ text: String, _ reason: String) -> String {
        #"[0].succeededIndexes: Invalid value: "\#(text)": error parsing succeededIndexes: \#(reason)"#
    }

    /// What the server makes up must fit what the job came with.
    @Test func generatedSelectors() throws {
        let labels = [
            "controller-uid": "u", "job-name": "j", "batch.kubernetes.io/controller-uid": "u",
            "batch.kubernetes.io/job-name": "x",
        ]
        let job = BatchV1.Job {
            $0.metadata.name = "j"
            $0.metadata.namespace = "n"
            $0.metadata.uid = "u"
            $0.spec.selector = MetaV1.LabelSelector { $0.matchLabels = ["controller-uid": "u"] }
            $0.spec.template.metadata.labels = labels
            $0.spec.template.spec.restartPolicy = "Never"
            $0.spec.template.spec.containers = [
                CoreV1.Container {
                    $0.name = "c"
                    $0.image = "i"
                }
            ]
        }
        var message = job.underlying
        Defaults.apply(to: &message)
        let resource = try #require(BatchV1.Job.resourceDefinition)
        let errors = Validation.create(message, resource).map(\.description)
        #expect(errors.count == 1)
        #expect(errors[0].hasPrefix("spec.template.metadata.labels[batch.kubernetes.io/job-name]: Invalid value: {"))
        #expect(errors[0].hasSuffix(": must be 'j'"))
    }

    @Test func indexedJobsGrow() throws {
        let old = Self.job(#""completions":2,"parallelism":2,"completionMode":"Indexed""#)
        let grown = Self.job(#""completions":3,"parallelism":3,"completionMode":"Indexed""#)
        #expect(try updateErrors(BatchV1.Job.self, grown, from: old) == [])
        let longer = Self.job(#""completions":3,"parallelism":2,"completionMode":"Indexed""#)
        #expect(
            try updateErrors(BatchV1.Job.self, longer, from: old)
                == ["spec.completions: Invalid value: 3: can only be modified in tandem with spec.parallelism"]
        )
    }

    private static func cron(_ spec: String, job: String = "") -> String {
        """
        {"metadata":{"name":"c","namespace":"n"},"spec":{\(spec),"jobTemplate":{"spec":{\(job)\(Self.template)}}}}
        """
    }

    @Test(arguments: [
        (#""schedule":"0 6 * * *","timeZone":"Europe/Berlin""#, []),
        (
            #""schedule":"0 6 * * *","timeZone":"Europe/Nowhere""#,
            [#"spec.timeZone: Invalid value: "Europe/Nowhere": unknown time zone Europe/Nowhere"#]
        ),
        (
            #""schedule":"0 6 * * *","timeZone":"""#,
            [#"spec.timeZone: Invalid value: "": timeZone must be nil or non-empty string"#]
        ),
        (
            #""schedule":"TZ=UTC 0 6 * * *""#,
            [
                #"spec.schedule: Invalid value: "TZ=UTC 0 6 * * *": cannot use TZ or CRON_TZ in schedule, "#
                    + #"use timeZone "#
                    + "field instead"
            ]
        ),
        (
            #""schedule":"0 6 * *""#,
            [#"spec.schedule: Invalid value: "0 6 * *": expected exactly 5 fields, found 4: [0 6 * *]"#]
        ),
        (
            #""schedule":"a * * * *""#,
            [
                #"spec.schedule: Invalid value: "a * * * *": failed to parse int from a: strconv.Atoi: parsing "a": "#
                    + "invalid syntax"
            ]
        ),
    ])
    func cronJobs(spec: String, expected: [String]) throws {
        #expect(try creationErrors(BatchV1.CronJob.self, Self.cron(spec)) == expected)
    }

    @Test func whatWasGoodOfCronJobsStaysSo() throws {
        let old = Self.cron(#""schedule":"TZ=UTC 0 6 * * *""#)
        #expect(try updateErrors(BatchV1.CronJob.self, old.replacing("0 6", with: "0 7"), from: old) == [])
        let both = Self.cron(#""schedule":"TZ=UTC 0 6 * * *","timeZone":"UTC""#)
        #expect(
            try updateErrors(BatchV1.CronJob.self, both, from: old) == [
                #"spec.schedule: Invalid value: "TZ=UTC 0 6 * * *": cannot use both timeZone field and TZ "#
                    + #"or CRON_TZ in "#
                    + "schedule"
            ]
        )
    }

    @Test func templatesOfCronJobsHaveNoSelector() throws {
        let cron = Self.cron(#""schedule":"@daily""#, job: #""manualSelector":true,"selector":{},"#)
        #expect(
            try creationErrors(BatchV1.CronJob.self, cron) == [
                "spec.jobTemplate.spec.selector: Invalid value: {}: "
                    + "`selector` will be auto-generated",
                #"spec.jobTemplate.spec.manualSelector: Unsupported value: true: supported values: "nil", "false""#,
            ]
        )
    }

    @Test(arguments: [
        ("{}", "i", ""), ("{}", "other", "spec.template.spec"), (#"{"active":1}"#, "i", "spec.template"),
        (#"{"startTime":"2020-01-01T00:00:00Z"}"#, "i", "spec.template"),
        (#"{"startTime":"2020-01-01T00:00:00Z","conditions":[{"type":"Suspended","status":"True"}]}"#, "i", ""),
    ])
    func resourcesChangeOnlyWhileNoPodRuns(status: String, image: String, refused: String) throws {
        func job(image: String, cpu: Int) -> String {
            """
            {"metadata":{"name":"j","namespace":"n","resourceVersion":"1"},"status":\(status),
             "spec":{"suspend":true,"selector":{"matchLabels":{"a":"b"}},"template":{"metadata":{"labels":{"a":"b"}},
             "spec":{"restartPolicy":"Never",
             "containers":[{"name":"c","image":"\(image)","resources":{"requests":{"cpu":"\(cpu)"}}}]}}}}
            """
        }
        let errors = try updateErrors(BatchV1.Job.self, job(image: image, cpu: 2), from: job(image: "i", cpu: 1))
        #expect(errors.map { String($0.prefix { $0 != ":" }) }.joined() == refused)
    }
}
