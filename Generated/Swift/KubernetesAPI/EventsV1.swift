// Made by protoc-gen-martlet from kubernetes/events/v1.proto. Do not edit.

/// The types of `k8s.io.api.events.v1`.
public enum EventsV1 {}

extension EventsV1 {
    /// Something that happened to an object. Events are kept for a short time only, and may be lost.
    ///
    /// k8s.io.api.events.v1.Event
    public struct Event: BuiltInObject, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 541) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            metadata: MetaV1.ObjectMeta = .init(),
            eventTime: MetaV1.MicroTime = .init(),
            series: EventsV1.EventSeries? = nil,
            reportingController: String = "",
            reportingInstance: String = "",
            action: String = "",
            reason: String = "",
            regarding: CoreV1.ObjectReference = .init(),
            related: CoreV1.ObjectReference? = nil,
            note: String = "",
            type: String = "",
            deprecatedSource: CoreV1.EventSource = .init(),
            deprecatedFirstTimestamp: MetaV1.Time = .init(),
            deprecatedLastTimestamp: MetaV1.Time = .init(),
            deprecatedCount: Int32 = 0
        ) {
            self.init(underlying: Message(Self.schema))
            self.metadata = metadata
            self.eventTime = eventTime
            self.series = series
            self.reportingController = reportingController
            self.reportingInstance = reportingInstance
            self.action = action
            self.reason = reason
            self.regarding = regarding
            self.related = related
            self.note = note
            self.type = type
            self.deprecatedSource = deprecatedSource
            self.deprecatedFirstTimestamp = deprecatedFirstTimestamp
            self.deprecatedLastTimestamp = deprecatedLastTimestamp
            self.deprecatedCount = deprecatedCount
        }
        /// The object's name, namespace, labels, annotations and what the server keeps about it.
        public var metadata: MetaV1.ObjectMeta {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// When it was seen first.
        public var eventTime: MetaV1.MicroTime {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        /// How often it has happened, while it goes on.
        public var series: EventsV1.EventSeries? {
            get { self.underlying[optional: 3] }
            set { self.underlying[optional: 3] = newValue }
        }
        /// The program that reports it, such as example.com/controller.
        public var reportingController: String {
            get { self.underlying[4] }
            set { self.underlying[4] = newValue }
        }
        /// Which of the programs, such as a pod's name.
        public var reportingInstance: String {
            get { self.underlying[5] }
            set { self.underlying[5] = newValue }
        }
        /// What was done or failed.
        public var action: String {
            get { self.underlying[6] }
            set { self.underlying[6] = newValue }
        }
        /// Why, in one word, for programs.
        public var reason: String {
            get { self.underlying[7] }
            set { self.underlying[7] = newValue }
        }
        /// The object, mostly the one that the reporter is in charge of.
        public var regarding: CoreV1.ObjectReference {
            get { self.underlying[8] }
            set { self.underlying[8] = newValue }
        }
        /// Another object that takes part.
        public var related: CoreV1.ObjectReference? {
            get { self.underlying[optional: 9] }
            set { self.underlying[optional: 9] = newValue }
        }
        /// What happened, for people.
        public var note: String {
            get { self.underlying[10] }
            set { self.underlying[10] = newValue }
        }
        /// Normal or Warning.
        public var type: String {
            get { self.underlying[11] }
            set { self.underlying[11] = newValue }
        }
        /// Only for events of the older form in the core group.
        public var deprecatedSource: CoreV1.EventSource {
            get { self.underlying[12] }
            set { self.underlying[12] = newValue }
        }
        /// Only for events of the older form in the core group.
        public var deprecatedFirstTimestamp: MetaV1.Time {
            get { self.underlying[13] }
            set { self.underlying[13] = newValue }
        }
        /// Only for events of the older form in the core group.
        public var deprecatedLastTimestamp: MetaV1.Time {
            get { self.underlying[14] }
            set { self.underlying[14] = newValue }
        }
        /// Only for events of the older form in the core group.
        public var deprecatedCount: Int32 {
            get { self.underlying[15] }
            set { self.underlying[15] = newValue }
        }
    }

    /// A list of Event objects.
    ///
    /// k8s.io.api.events.v1.EventList
    package struct EventList: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 542) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The version of the list, and where a further page of it begins.
        package var metadata: MetaV1.ListMeta {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The objects of the list.
        package var items: [EventsV1.Event] {
            get { self.underlying[list: 2] }
            set { self.underlying[list: 2] = newValue }
        }
    }

    /// A repetition of the same event.
    ///
    /// k8s.io.api.events.v1.EventSeries
    public struct EventSeries: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 543) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            count: Int32 = 0,
            lastObservedTime: MetaV1.MicroTime = .init()
        ) {
            self.init(underlying: Message(Self.schema))
            self.count = count
            self.lastObservedTime = lastObservedTime
        }
        /// How many times it has happened.
        public var count: Int32 {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// When it was seen last.
        public var lastObservedTime: MetaV1.MicroTime {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
    }

}
