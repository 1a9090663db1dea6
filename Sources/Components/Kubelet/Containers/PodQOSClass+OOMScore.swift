internal import KubernetesAPI

extension CoreV1.PodQOSClass {
    /// The `oom_score_adj` of a container in this QoS class: -1000 is never killed, 1000 first.
    func oomScoreAdjust(memoryRequestBytes: Int64, memoryCapacityBytes: Int64) -> Int64 {
        switch self {
        case .guaranteed: return -997
        case .bestEffort: return 1000
        default:
            let share = 1000.0 * Double(memoryRequestBytes) / Double(max(1, memoryCapacityBytes))
            return min(max(3, 1000 - Int64(min(share, 1000))), 999)
        }
    }
}
