/// The names of field numbers, for code that reads or writes protobuf bytes directly, or a `Message` of any kind.
///
/// protoc-gen-martlet adds a type for each message that its `FieldNumberEmitter` lists, as in
/// `FieldNumber.RangeRequest.limit`. All other code uses the properties of the typed views.
@usableFromInline package enum FieldNumber {
    /// The message that stands for one entry of a map.
    @usableFromInline package enum MapEntry {
        @inlinable package static var key: Int { 1 }
        @inlinable package static var value: Int { 2 }
    }

    /// Every Kubernetes list, such as `PodList`.
    package typealias List = PartialObjectMetadataList
}
