// Made by protoc-gen-martlet from kubernetes/storagemigration/v1beta1.proto. Do not edit.
package import Wire

/// The messages of k8s.io.api.storagemigration.v1beta1.
package enum StorageMigrationV1beta1 {}

extension StorageMigrationV1beta1 {
    /// A request to write all objects of a resource again, in the current storage version and with the current
    /// encryption key.
    ///
    /// k8s.io.api.storagemigration.v1beta1.StorageVersionMigration
    package struct StorageVersionMigration: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 1332) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The object's name, namespace, labels, annotations and what the server keeps about it.
        package var metadata: MetaV1.ObjectMeta {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The resource to migrate.
        package var spec: StorageMigrationV1beta1.StorageVersionMigrationSpec {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        /// The progress of the migration.
        package var status: StorageMigrationV1beta1.StorageVersionMigrationStatus {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
    }

    /// A list of StorageVersionMigration objects.
    ///
    /// k8s.io.api.storagemigration.v1beta1.StorageVersionMigrationList
    package struct StorageVersionMigrationList: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 1333) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The version of the list, and where a further page of it begins.
        package var metadata: MetaV1.ListMeta {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The objects of the list.
        package var items: [StorageMigrationV1beta1.StorageVersionMigration] {
            get { self.underlying[list: 2] }
            set { self.underlying[list: 2] = newValue }
        }
    }

    /// The settings of a StorageVersionMigration.
    ///
    /// k8s.io.api.storagemigration.v1beta1.StorageVersionMigrationSpec
    package struct StorageVersionMigrationSpec: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 1334) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The resource to migrate. It cannot be changed.
        package var resource: MetaV1.GroupResource {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
    }

    /// The state of a StorageVersionMigration.
    ///
    /// k8s.io.api.storagemigration.v1beta1.StorageVersionMigrationStatus
    package struct StorageVersionMigrationStatus: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 1335) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The conditions Running, Succeeded and Failed.
        package var conditions: [MetaV1.Condition] {
            get { self.underlying[list: 1] }
            set { self.underlying[list: 1] = newValue }
        }
        /// The resource version at which the migration began. Objects that were written later need none.
        package var resourceVersion: String {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
    }

}
