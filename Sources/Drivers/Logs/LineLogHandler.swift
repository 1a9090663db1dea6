internal import Core
internal import Logging

/// Connects a `Logger` to a `LogSink`.
struct LineLogHandler: LogHandler {
    let sink: LogSink
    private(set) var component: String
    private var componentHash: UInt32
    private var level: Logger.Level

    var metadata: Logger.Metadata = [:] {
        didSet {
            guard let name = self.metadata.removeValue(forKey: LogKey.component)?.description else { return }
            self.component = name
            self.componentHash = LogLevelFile.hash(name)
        }
    }

    init(sink: LogSink, component: String, level: Logger.Level) {
        self.sink = sink
        self.component = component
        self.componentHash = LogLevelFile.hash(component)
        self.level = level
    }

    var logLevel: Logger.Level {
        get { self.sink.levels?.level(for: self.componentHash) ?? self.level }
        set { self.level = newValue }
    }

    subscript(metadataKey key: String) -> Logger.Metadata.Value? {
        get { self.metadata[key] }
        set { self.metadata[key] = newValue }
    }

    func log(event: LogEvent) {
        var fields = self.metadata.merging(event.metadata ?? [:]) { $1 }.mapValues(\.description)
        if let error = event.error { fields[LogKey.error] = "\(error)" }
        let component = fields.removeValue(forKey: LogKey.component) ?? self.component
        self.sink.log(event.message.description, level: event.level, component: component, fields: fields)
    }
}
