internal import KubernetesAPI
internal import Store

extension WatchCacheEvent {
    /// Returns every watch interest that this change matches; nil if that cannot be determined.
    /// - Parameter attributes: the attributes that watchers are interested in.
    func interests(in attributes: WatchWaiters.Attributes) -> [WatchInterest]? {
        let prefix = self.key.lastIndex(of: UInt8(ascii: "/")).map { Array(self.key[...$0]) } ?? []
        var interests: [WatchInterest] = [.everything, .key(self.key), .keys(prefix: prefix)]
        guard attributes.hasLabels || !attributes.fields.isEmpty else { return interests }
        guard self.change.isCreation || self.previousValue != nil else { return nil }
        do {
            for value in [self.currentValue, self.previousValue] {
                guard let value else { continue }
                for field in attributes.fields {
                    interests.append(.field(field, value: try self.text(of: field, in: value, as: self.definition)))
                }
                guard attributes.hasLabels else { continue }
                for (label, text) in try self.labels(of: value) {
                    interests.append(.label(label, value: text, prefix: nil))
                    interests.append(.label(label, value: text, prefix: prefix))
                }
            }
        } catch {
            // Each watcher finds out for itself that the object cannot be read.
            return nil
        }
        return interests
    }
}
