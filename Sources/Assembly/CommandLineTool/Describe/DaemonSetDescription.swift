internal import ClientSession
internal import KubernetesAPI

/// `kubectl describe daemonset`.
struct DaemonSetDescription {
    var set: AppsV1.DaemonSet
    var pods: PodCounts

    func text(_ events: [[String]]?) -> String {
        var out = Description()
        let metadata = self.set.metadata
        let status = self.set.status
        let nodes = self.set.spec.template.spec.nodeSelector.sorted { $0.key < $1.key }.map { "\($0.key)=\($0.value)" }
        out.line(0, "Name:", metadata.name)
        out.line(0, "Namespace:", metadata.namespace)
        out.line(0, "Selector:", self.set.spec.selector?.selectorText ?? "")
        out.line(0, "Node-Selector:", Describing.list(nodes))
        out.pairs("Labels:", metadata.labels)
        out.annotations(metadata.annotations)
        // These lines are not aligned in columns.
        out.line(0, "Desired Number of Nodes Scheduled: \(status.desiredNumberScheduled)")
        out.line(0, "Current Number of Nodes Scheduled: \(status.currentNumberScheduled)")
        out.line(0, "Number of Nodes Scheduled with Up-to-date Pods: \(status.updatedNumberScheduled)")
        out.line(0, "Number of Nodes Scheduled with Available Pods: \(status.numberAvailable)")
        out.line(0, "Number of Nodes Misscheduled: \(status.numberMisscheduled)")
        out.line(0, "Pods Status:", "\(self.pods)")
        out.template(self.set.spec.template)
        out.events(events)
        return out.formatted
    }
}
