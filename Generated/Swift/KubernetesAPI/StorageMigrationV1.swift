// Made by protoc-gen-martlet from kubernetes/storagemigration/v1.proto. Do not edit.

/// The types of `k8s.io.api.storagemigration.v1`.
public enum StorageMigrationV1 {}

extension StorageMigrationV1 {
    /// A request to write all objects of a resource again, in the current storage version and with the current
    /// encryption key.
    ///
    /// k8s.io.api.storagemigration.v1.StorageVersionMigration
    public struct StorageVersionMigration: BuiltInObject, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 811) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            metadata: MetaV1.ObjectMeta = .init(),
            spec: StorageMigrationV1.StorageVersionMigrationSpec = .init(),
            status: StorageMigrationV1.StorageVersionMigrationStatus = .init()
        ) {
            self.init(underlying: Message(Self.schema))
            self.metadata = metadata
            self.spec = spec
            self.status = status
        }
        /// The object's name, namespace, labels, annotations and what the server keeps about it.
        public var metadata: MetaV1.ObjectMeta {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The resource to migrate.
        public var spec: StorageMigrationV1.StorageVersionMigrationSpec {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        /// The progress of the migration.
        public var status: StorageMigrationV1.StorageVersionMigrationStatus {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
    }

    /// A list of StorageVersionMigration objects.
    ///
    /// k8s.io.api.storagemigration.v1.StorageVersionMigrationList
    package struct StorageVersionMigrationList: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 812) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The version of the list, and where a further page of it begins.
        package var metadata: MetaV1.ListMeta {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The objects of the list.
        package var items: [StorageMigrationV1.StorageVersionMigration] {
            get { self.underlying[list: 2] }
            set { self.underlying[list: 2] = newValue }
        }
    }

    /// The settings of a StorageVersionMigration.
    ///
    /// k8s.io.api.storagemigration.v1.StorageVersionMigrationSpec
    public struct StorageVersionMigrationSpec: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 813) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            resource: MetaV1.GroupResource = .init()
        ) {
            self.init(underlying: Message(Self.schema))
            self.resource = resource
        }
        /// The resource to migrate. It cannot be changed.
        public var resource: MetaV1.GroupResource {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
    }

    /// The state of a StorageVersionMigration.
    ///
    /// k8s.io.api.storagemigration.v1.StorageVersionMigrationStatus
    public struct StorageVersionMigrationStatus: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 814) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            conditions: [MetaV1.Condition] = [],
            resourceVersion: String = ""
        ) {
            self.init(underlying: Message(Self.schema))
            self.conditions = conditions
            self.resourceVersion = resourceVersion
        }
        /// The conditions Running, Succeeded and Failed.
        public var conditions: [MetaV1.Condition] {
            get { self.underlying[list: 1] }
            set { self.underlying[list: 1] = newValue }
        }
        /// The resource version at which the migration began. Objects that were written later need none.
        public var resourceVersion: String {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
    }

}
