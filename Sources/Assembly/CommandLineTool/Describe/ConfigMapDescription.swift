internal import KubernetesAPI

/// `kubectl describe configmap`.
struct ConfigMapDescription {
    var map: CoreV1.ConfigMap

    func text(_ events: [[String]]?) -> String {
        var out = Description()
        out.head(self.map.metadata)
        out.line(0, "\nData\n====")
        for (key, value) in self.map.data.sorted(by: { $0.key < $1.key }) {
            out.line(0, "\(key):\n----\n\(value)\n")
        }
        out.line(0, "\nBinaryData\n====")
        for (key, value) in self.map.binaryData.sorted(by: { $0.key < $1.key }) {
            out.line(0, "\(key): \(value.count) bytes")
        }
        out.line(0, "")
        out.events(events)
        return out.formatted
    }
}
