// Made by protoc-gen-martlet from kubernetes/events/v1.proto. Do not edit.
package import Wire

/// The messages of k8s.io.api.events.v1.
package enum EventsV1 {}

extension EventsV1 {
    /// Something that happened to an object. Events are kept for a short time only, and may be lost.
    ///
    /// k8s.io.api.events.v1.Event
    package struct Event: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 1084) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The object's name, namespace, labels, annotations and what the server keeps about it.
        package var metadata: MetaV1.ObjectMeta {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// When it was seen first.
        package var eventTime: MetaV1.MicroTime {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        /// How often it has happened, while it goes on.
        package var series: EventsV1.EventSeries? {
            get { self.underlying[optional: 3] }
            set { self.underlying[optional: 3] = newValue }
        }
        /// The program that reports it, such as example.com/controller.
        package var reportingController: String {
            get { self.underlying[4] }
            set { self.underlying[4] = newValue }
        }
        /// Which of the programs, such as a pod's name.
        package var reportingInstance: String {
            get { self.underlying[5] }
            set { self.underlying[5] = newValue }
        }
        /// What was done or failed.
        package var action: String {
            get { self.underlying[6] }
            set { self.underlying[6] = newValue }
        }
        /// Why, in one word, for programs.
        package var reason: String {
            get { self.underlying[7] }
            set { self.underlying[7] = newValue }
        }
        /// The object, mostly the one that the reporter is in charge of.
        package var regarding: CoreV1.ObjectReference {
            get { self.underlying[8] }
            set { self.underlying[8] = newValue }
        }
        /// Another object that takes part.
        package var related: CoreV1.ObjectReference? {
            get { self.underlying[optional: 9] }
            set { self.underlying[optional: 9] = newValue }
        }
        /// What happened, for people.
        package var note: String {
            get { self.underlying[10] }
            set { self.underlying[10] = newValue }
        }
        /// Normal or Warning.
        package var type: String {
            get { self.underlying[11] }
            set { self.underlying[11] = newValue }
        }
        /// Only for events of the older form in the core group.
        package var deprecatedSource: CoreV1.EventSource {
            get { self.underlying[12] }
            set { self.underlying[12] = newValue }
        }
        /// Only for events of the older form in the core group.
        package var deprecatedFirstTimestamp: MetaV1.Time {
            get { self.underlying[13] }
            set { self.underlying[13] = newValue }
        }
        /// Only for events of the older form in the core group.
        package var deprecatedLastTimestamp: MetaV1.Time {
            get { self.underlying[14] }
            set { self.underlying[14] = newValue }
        }
        /// Only for events of the older form in the core group.
        package var deprecatedCount: Int32 {
            get { self.underlying[15] }
            set { self.underlying[15] = newValue }
        }
    }

    /// A list of Event objects.
    ///
    /// k8s.io.api.events.v1.EventList
    package struct EventList: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 1085) }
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
    package struct EventSeries: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 1086) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// How many times it has happened.
        package var count: Int32 {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// When it was seen last.
        package var lastObservedTime: MetaV1.MicroTime {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
    }

}
