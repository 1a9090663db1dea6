/// A failure in a step of mounting a volume. Events name the steps as Kubernetes does.
struct MountStepError: Error {
    enum Step: String {
        case affinity = "MountVolume.NodeAffinity check"
        case options = "MountVolume.MountOptionSupport check"
        case initialization = "MountVolume.NewMounter initialization"
        case attachment = "MountVolume.WaitForAttach"
        case device = "MountVolume.MountDevice"
        case setUp = "MountVolume.SetUp"
        case blockDevice = "MapVolume.SetUpDevice"
        case podDevice = "MapVolume.MapPodDevice"
        case map = "MapVolume.EvalHostSymlinks"
    }

    let step: Step
    let cause: String

    init(_ step: Step, _ cause: String) {
        self.step = step
        self.cause = cause
    }
}

extension OperationError {
    /// The failure to mount a volume. An error that names no step belongs to `SetUp`.
    /// - Parameter name: the name of the PersistentVolume, or else of the pod's volume.
    init(mounting name: String, _ error: any Error) {
        let failure = error as? MountStepError ?? MountStepError(.setUp, "\(error)")
        self.init(
            "\(failure.step.rawValue) failed for volume \"\(name)\" : \(failure.cause)",
            isAttachmentLimit: (error as? OperationError)?.isAttachmentLimit ?? false
        )
        self.isMapping = [.blockDevice, .podDevice, .map].contains(failure.step)
    }
}
