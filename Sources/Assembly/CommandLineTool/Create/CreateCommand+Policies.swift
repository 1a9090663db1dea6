internal import ArgumentParser
internal import ClientSession
internal import KubernetesAPI

extension CreateCommand {
    struct Namespace: GeneratorCommand {
        static let configuration = CommandConfiguration(abstract: "Create a namespace.", aliases: ["ns"])
        static let failure: String? = nil

        @OptionGroup(title: "Connection") var global: GlobalOptions
        @OptionGroup var changes: ChangeOptions
        @OptionGroup var printing: PrintOptions
        @OptionGroup var new: NewObjectOptions

        func generate(_ session: Session) -> CoreV1.Namespace { CoreV1.Namespace() }
    }

    struct Quota: GeneratorCommand {
        static let configuration = CommandConfiguration(abstract: "Create a ResourceQuota.", aliases: ["resourcequota"])

        @OptionGroup(title: "Connection") var global: GlobalOptions
        @OptionGroup var changes: ChangeOptions
        @OptionGroup var printing: PrintOptions
        @OptionGroup var new: NewObjectOptions
        @Option(help: "The limits, such as cpu=2,pods=10.") var hard = ""
        @Option(help: "The scopes that objects must match to count, such as BestEffort.") var scopes = ""

        func generate(_ session: Session) throws -> CoreV1.ResourceQuota {
            let scopes = self.scopes.parts(",").map(CoreV1.ResourceQuotaScope.init(rawValue:))
            return CoreV1.ResourceQuota(spec: .init(hard: try self.hard.amounts(of: "--hard"), scopes: scopes))
        }
    }

    struct PriorityClass: GeneratorCommand {
        static let configuration = CommandConfiguration(
            commandName: "priorityclass",
            abstract: "Create a PriorityClass.",
            aliases: ["pc"]
        )

        @OptionGroup(title: "Connection") var global: GlobalOptions
        @OptionGroup var changes: ChangeOptions
        @OptionGroup var printing: PrintOptions
        @OptionGroup var new: NewObjectOptions
        @Option(help: "The priority.") var value: Int32 = 0
        @Flag(help: "Give this class to pods that name none.") var globalDefault = false
        @Option(help: "A note on when to use the class.") var description = ""
        @Option(help: "PreemptLowerPriority or Never.") var preemptionPolicy = "PreemptLowerPriority"

        func generate(_ session: Session) -> SchedulingV1.PriorityClass {
            SchedulingV1.PriorityClass(
                value: self.value,
                globalDefault: self.globalDefault,
                description: self.description,
                preemptionPolicy: CoreV1.PreemptionPolicy(rawValue: self.preemptionPolicy)
            )
        }
    }

    struct DisruptionBudget: GeneratorCommand {
        static let configuration = CommandConfiguration(
            commandName: "poddisruptionbudget",
            abstract: "Create a PodDisruptionBudget.",
            aliases: ["pdb"]
        )
        static let resource = "poddisruptionbudgets"

        @OptionGroup(title: "Connection") var global: GlobalOptions
        @OptionGroup var changes: ChangeOptions
        @OptionGroup var printing: PrintOptions
        @OptionGroup var new: NewObjectOptions
        @Option(help: "The labels of the pods, such as app=web.") var selector: String
        @Option(help: "Number or percentage of pods that must stay available.") var minAvailable: String?
        @Option(help: "Number or percentage of pods that may be unavailable.") var maxUnavailable: String?

        func generate(_ session: Session) throws -> PolicyV1.PodDisruptionBudget {
            guard (self.minAvailable == nil) != (self.maxUnavailable == nil) else {
                throw CommandError("one of min-available or max-unavailable must be specified")
            }
            return try PolicyV1.PodDisruptionBudget {
                $0.spec.selector = .init(matchLabels: try self.selector.selectorLabels(of: "--selector"))
                $0.spec.minAvailable = self.minAvailable.map(IntStr.IntOrString.init(numberOrName:))
                $0.spec.maxUnavailable = self.maxUnavailable.map(IntStr.IntOrString.init(numberOrName:))
            }
        }
    }
}
