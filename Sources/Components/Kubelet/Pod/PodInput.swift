internal import Core
internal import KubernetesAPI

/// An input to `PodMachine`: a change, or the result of an action.
enum PodInput: Sendable {
    /// The pod as the API server or the manifest directory has it now.
    case desired(CoreV1.Pod)
    /// The Pod object is gone, even if its containers still run.
    case removed
    /// The kubelet terminates the pod, or rejects it at admission.
    case ended(PodEnd)
    /// The node shuts down: the containers stop, within this grace period at most, and the pod stays.
    case suspended(grace: Duration?)
    /// The shutdown was cancelled.
    case resumed
    /// Something changed in the runtime. Without an event, the runtime must be queried to find out what.
    case runtimeChanged(RuntimeEvent?)
    /// A ConfigMap, Secret or Service that the pod refers to has changed.
    case referencesChanged
    /// The answer to `.observe`.
    case observed(Result<PodObservation, OperationError>)
    /// On success, carries the names of the volumes that are mounted already.
    case volumesPrepared(Result<[String], OperationError>)
    /// On success, carries the time by which the volume must be refreshed (for a token, say), if there is one.
    case volumeMounted(name: String, Result<Instant?, OperationError>)
    case volumesUnmounted(Result<Void, OperationError>)
    case sandboxStarted(Result<ObservedSandbox, OperationError>)
    case sandboxStopped(id: String, Result<Void, OperationError>)
    /// The image is nil if the runtime does not have it.
    case imageInspected(container: String, Result<PulledImage?, OperationError>)
    case imagePulled(container: String, Result<PulledImage, OperationError>)
    /// A container that was created stays known even when starting it failed.
    case containerStarted(name: String, ObservedContainer?, StartFailure?)
    /// A container's preStop hook has finished or timed out.
    case preStopRan(id: String)
    case containerStopped(id: String, ObservedContainer?)
    case containersRemoved(ids: [String])
    case podRemovedFromRuntime(Result<Void, OperationError>)
    case probed(container: String, id: String, ProbeKind, ProbeOutcome)
    /// The outcome of `.admitResize`, with the pod that was asked about. A deferred resize gets further answers.
    case resizeAdmission(CoreV1.Pod, PodResize.Admission)
    /// The outcome of `.applyResources`, with the resources that were applied, by container name.
    case resourcesApplied([String: ContainerSize], Result<Void, OperationError>)
    case objectDeleted
    case timer
}
