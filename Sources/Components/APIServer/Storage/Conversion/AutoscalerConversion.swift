internal import KubernetesAPI

/// Converts HorizontalPodAutoscalers between `autoscaling/v1`, which has only a CPU target, and the stored `v2`. Fields
/// that `v1` lacks are kept in annotations, so that a client that reads and writes `v1` loses nothing.
enum AutoscalerConversion {
    static func toV2(_ object: AutoscalingV1.HorizontalPodAutoscaler) -> AutoscalingV2.HorizontalPodAutoscaler {
        let spec = object.spec
        let status = object.status
        let result = AutoscalingV2.HorizontalPodAutoscaler {
            $0.metadata = object.metadata
            $0.spec.scaleTargetRef = AutoscalingV2.CrossVersionObjectReference {
                $0.kind = spec.scaleTargetRef.kind
                $0.name = spec.scaleTargetRef.name
                $0.apiVersion = spec.scaleTargetRef.apiVersion
            }
            $0.spec.minReplicas = spec.minReplicas
            $0.spec.maxReplicas = spec.maxReplicas
            if let target = spec.targetCPUUtilizationPercentage { $0.spec.metrics = [Self.processorMetric(target)] }
            $0.status.observedGeneration = status.observedGeneration
            $0.status.lastScaleTime = status.lastScaleTime
            $0.status.currentReplicas = status.currentReplicas
            $0.status.desiredReplicas = status.desiredReplicas
            if let current = status.currentCPUUtilizationPercentage {
                $0.status.currentMetrics = [Self.processorStatus(current)]
            }
        }
        var restored = AutoscalerAnnotations.restore(result)
        if restored.spec.metrics.isEmpty { restored.spec.metrics = [Self.processorMetric(80)] }
        return restored
    }

    static func toV1(_ object: AutoscalingV2.HorizontalPodAutoscaler) -> AutoscalingV1.HorizontalPodAutoscaler {
        let spec = object.spec
        let status = object.status
        return AutoscalingV1.HorizontalPodAutoscaler {
            $0.metadata = AutoscalerAnnotations.drop(from: object.metadata)
            $0.metadata.annotations.merge(AutoscalerAnnotations.make(of: object)) { _, new in new }
            $0.spec.scaleTargetRef = AutoscalingV1.CrossVersionObjectReference {
                $0.kind = spec.scaleTargetRef.kind
                $0.name = spec.scaleTargetRef.name
                $0.apiVersion = spec.scaleTargetRef.apiVersion
            }
            $0.spec.minReplicas = spec.minReplicas
            $0.spec.maxReplicas = spec.maxReplicas
            $0.spec.targetCPUUtilizationPercentage = spec.metrics.lazy.compactMap(\.processorTarget).first
            $0.status.observedGeneration = status.observedGeneration
            $0.status.lastScaleTime = status.lastScaleTime
            $0.status.currentReplicas = status.currentReplicas
            $0.status.desiredReplicas = status.desiredReplicas
            let current = status.currentMetrics.last { metric in
                metric.type == .resource && metric.resource?.name == .cpu
                    && metric.resource?.current.averageUtilization != nil
            }
            $0.status.currentCPUUtilizationPercentage = current?.resource?.current.averageUtilization
        }
    }

    private static func processorMetric(_ target: Int32) -> AutoscalingV2.MetricSpec {
        AutoscalingV2.MetricSpec {
            $0.type = .resource
            $0.resource = AutoscalingV2.ResourceMetricSource {
                $0.name = .cpu
                $0.target.type = .utilization
                $0.target.averageUtilization = target
            }
        }
    }

    private static func processorStatus(_ current: Int32) -> AutoscalingV2.MetricStatus {
        AutoscalingV2.MetricStatus {
            $0.type = .resource
            $0.resource = AutoscalingV2.ResourceMetricStatus {
                $0.name = .cpu
                $0.current.averageUtilization = current
            }
        }
    }
}

extension AutoscalingV2.MetricSpec {
    /// The one target that `autoscaling/v1` has a field for.
    var processorTarget: Int32? {
        guard self.type == .resource, self.resource?.name == .cpu else { return nil }
        return self.resource?.target.averageUtilization
    }
}
