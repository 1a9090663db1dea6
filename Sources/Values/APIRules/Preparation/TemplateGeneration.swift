internal import KubernetesAPI

/// The generation of a DaemonSet's template, kept in an annotation for old clients.
enum TemplateGeneration {
    static func of(_ metadata: MetaV1.ObjectMeta) -> Int64 {
        metadata.annotations[AppsV1.DaemonSet.templateGenerationAnnotation].flatMap { Int64($0) } ?? 1
    }

    static func set(_ generation: Int64, on metadata: inout MetaV1.ObjectMeta) {
        metadata.annotations[AppsV1.DaemonSet.templateGenerationAnnotation] = "\(generation)"
    }
}
