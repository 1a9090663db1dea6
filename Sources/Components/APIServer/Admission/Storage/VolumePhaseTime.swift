internal import Core
internal import KubernetesAPI

/// Sets a PV's `lastPhaseTransitionTime` if the client that changes its phase does not.
struct VolumePhaseTime: AdmissionStep {
    let clock: any WallClock

    func admit(_ attributes: inout AdmissionAttributes) async throws {
        guard attributes.operation != .delete, attributes.object.schema == CoreV1.PersistentVolume.schema else {
            return
        }
        let old = attributes.old?.as(CoreV1.PersistentVolume.self)?.status
        attributes.edit(CoreV1.PersistentVolume.self) { volume in
            let time = volume.status.lastPhaseTransitionTime
            if volume.status.phase == old?.phase {
                volume.status.lastPhaseTransitionTime = time ?? old?.lastPhaseTransitionTime
            } else if time == nil || time == old?.lastPhaseTransitionTime {
                volume.status.lastPhaseTransitionTime = MetaV1.Time(self.clock.now())
            }
        }
    }
}
