extension CoreV1.Service {
    /// The annotation with which the sleep controller tells the proxies and the ingress to hold a Service's
    /// connections until its workload is awake. Its value is the idle time, such as `5m`.
    package static let wakeAnnotation = "martlet.io/wake-on-request"

    /// True if the Service has that annotation, so that a connection wakes its workload.
    package var wakesOnRequest: Bool { self.metadata.annotations[Self.wakeAnnotation] != nil }
}
