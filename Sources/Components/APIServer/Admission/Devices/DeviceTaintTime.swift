internal import Core
internal import KubernetesAPI

/// Sets the `timeAdded` of device taints, from which tolerations run out, if the client does not.
struct DeviceTaintTime: AdmissionStep {
    let clock: any WallClock

    func admit(_ attributes: inout AdmissionAttributes) async throws {
        guard attributes.operation != .delete else { return }
        if attributes.isOn(ResourceV1.ResourceSlice.self) {
            attributes.edit(ResourceV1.ResourceSlice.self) { slice in
                slice.spec.devices = slice.spec.devices.map { device in
                    var device = device
                    device.taints = device.taints.map { taint in
                        var taint = taint
                        taint.timeAdded = taint.timeAdded ?? MetaV1.Time(self.clock.now())
                        return taint
                    }
                    return device
                }
            }
        } else if let taint = attributes.object(as: ResourceV1.DeviceTaintRule.self)?.spec.taint {
            let old = attributes.old(as: ResourceV1.DeviceTaintRule.self)?.spec.taint
            // A rule that was tried out with the effect None starts anew when it gets a real one.
            guard taint.timeAdded == nil || (taint.effect != old?.effect && taint.timeAdded == old?.timeAdded) else {
                return
            }
            attributes.edit(ResourceV1.DeviceTaintRule.self) {
                $0.spec.taint.timeAdded = MetaV1.Time(self.clock.now())
            }
        }
    }
}
