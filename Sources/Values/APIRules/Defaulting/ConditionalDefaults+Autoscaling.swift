internal import KubernetesAPI
internal import Wire

extension ConditionalDefaults {
    private typealias HPA = AutoscalingV2

    static func addAutoscaling(_ table: inout RuleTable) {
        table.add(AutoscalingV1.HorizontalPodAutoscaler.self) { autoscaler in
            guard autoscaler.spec.targetCPUUtilizationPercentage == nil,
                autoscaler.metadata.annotations["autoscaling.alpha.kubernetes.io/metrics"] == nil
            else { return }
            autoscaler.spec.targetCPUUtilizationPercentage = Self.cpuMetric.resource?.target.averageUtilization
        }
        table.add(HPA.HorizontalPodAutoscalerSpec.self) { spec in
            if spec.metrics.isEmpty { spec.metrics = [Self.cpuMetric] }
            guard var behavior = spec.behavior else { return }
            behavior.scaleUp = Self.rules(
                behavior.scaleUp,
                stabilizationSeconds: 0,
                policies: [(.pods, 4), (.percent, 100)]
            )
            behavior.scaleDown = Self.rules(
                behavior.scaleDown,
                stabilizationSeconds: nil,
                policies: [(.percent, 100)]
            )
            spec.behavior = behavior
        }
    }

    private static let cpuMetric = HPA.MetricSpec {
        $0.type = .resource
        $0.resource = HPA.ResourceMetricSource {
            $0.name = .cpu
            $0.target.type = .utilization
            $0.target.averageUtilization = 80
        }
    }

    private static func rules(
        _ given: HPA.HPAScalingRules?,
        stabilizationSeconds: Int32?,
        policies: [(type: AutoscalingV2.HPAScalingPolicyType, value: Int32)]
    ) -> HPA.HPAScalingRules {
        var rules = given ?? HPA.HPAScalingRules()
        rules.selectPolicy = rules.selectPolicy ?? .max
        rules.stabilizationWindowSeconds = rules.stabilizationWindowSeconds ?? stabilizationSeconds
        if rules.policies.isEmpty {
            rules.policies = policies.map { policy in
                HPA.HPAScalingPolicy {
                    $0.type = policy.type
                    $0.value = policy.value
                    $0.periodSeconds = 15
                }
            }
        }
        return rules
    }
}
