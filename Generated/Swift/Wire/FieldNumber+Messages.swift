// Made by protoc-gen-martlet. Do not edit.

extension FieldNumber {
    /// mvccpb.Event
    @usableFromInline package enum Event {
        @inlinable package static var type: Int { 1 }
        @inlinable package static var kv: Int { 2 }
        @inlinable package static var prevKv: Int { 3 }
    }

    /// mvccpb.KeyValue
    @usableFromInline package enum KeyValue {
        @inlinable package static var key: Int { 1 }
        @inlinable package static var createRevision: Int { 2 }
        @inlinable package static var modRevision: Int { 3 }
        @inlinable package static var version: Int { 4 }
        @inlinable package static var value: Int { 5 }
        @inlinable package static var lease: Int { 6 }
    }

    /// etcdserverpb.Compare
    @usableFromInline package enum Compare {
        @inlinable package static var result: Int { 1 }
        @inlinable package static var target: Int { 2 }
        @inlinable package static var key: Int { 3 }
        @inlinable package static var version: Int { 4 }
        @inlinable package static var createRevision: Int { 5 }
        @inlinable package static var modRevision: Int { 6 }
        @inlinable package static var value: Int { 7 }
        @inlinable package static var lease: Int { 8 }
        @inlinable package static var rangeEnd: Int { 64 }
    }

    /// etcdserverpb.DeleteRangeRequest
    @usableFromInline package enum DeleteRangeRequest {
        @inlinable package static var key: Int { 1 }
        @inlinable package static var rangeEnd: Int { 2 }
        @inlinable package static var prevKv: Int { 3 }
    }

    /// etcdserverpb.DeleteRangeResponse
    @usableFromInline package enum DeleteRangeResponse {
        @inlinable package static var header: Int { 1 }
        @inlinable package static var deleted: Int { 2 }
        @inlinable package static var prevKvs: Int { 3 }
    }

    /// etcdserverpb.LeaseKeepAliveRequest
    @usableFromInline package enum LeaseKeepAliveRequest {
        @inlinable package static var id: Int { 1 }
    }

    /// etcdserverpb.LeaseKeepAliveResponse
    @usableFromInline package enum LeaseKeepAliveResponse {
        @inlinable package static var header: Int { 1 }
        @inlinable package static var id: Int { 2 }
        @inlinable package static var ttl: Int { 3 }
    }

    /// etcdserverpb.PutRequest
    @usableFromInline package enum PutRequest {
        @inlinable package static var key: Int { 1 }
        @inlinable package static var value: Int { 2 }
        @inlinable package static var lease: Int { 3 }
        @inlinable package static var prevKv: Int { 4 }
        @inlinable package static var ignoreValue: Int { 5 }
        @inlinable package static var ignoreLease: Int { 6 }
    }

    /// etcdserverpb.PutResponse
    @usableFromInline package enum PutResponse {
        @inlinable package static var header: Int { 1 }
        @inlinable package static var prevKv: Int { 2 }
    }

    /// etcdserverpb.RangeRequest
    @usableFromInline package enum RangeRequest {
        @inlinable package static var key: Int { 1 }
        @inlinable package static var rangeEnd: Int { 2 }
        @inlinable package static var limit: Int { 3 }
        @inlinable package static var revision: Int { 4 }
        @inlinable package static var sortOrder: Int { 5 }
        @inlinable package static var sortTarget: Int { 6 }
        @inlinable package static var serializable: Int { 7 }
        @inlinable package static var keysOnly: Int { 8 }
        @inlinable package static var countOnly: Int { 9 }
        @inlinable package static var minModRevision: Int { 10 }
        @inlinable package static var maxModRevision: Int { 11 }
        @inlinable package static var minCreateRevision: Int { 12 }
        @inlinable package static var maxCreateRevision: Int { 13 }
    }

    /// etcdserverpb.RangeResponse
    @usableFromInline package enum RangeResponse {
        @inlinable package static var header: Int { 1 }
        @inlinable package static var kvs: Int { 2 }
        @inlinable package static var more: Int { 3 }
        @inlinable package static var count: Int { 4 }
    }

    /// etcdserverpb.RequestOp
    @usableFromInline package enum RequestOp {
        @inlinable package static var requestRange: Int { 1 }
        @inlinable package static var requestPut: Int { 2 }
        @inlinable package static var requestDeleteRange: Int { 3 }
        @inlinable package static var requestTxn: Int { 4 }
    }

    /// etcdserverpb.ResponseHeader
    @usableFromInline package enum ResponseHeader {
        @inlinable package static var clusterId: Int { 1 }
        @inlinable package static var memberId: Int { 2 }
        @inlinable package static var revision: Int { 3 }
        @inlinable package static var raftTerm: Int { 4 }
    }

    /// etcdserverpb.ResponseOp
    @usableFromInline package enum ResponseOp {
        @inlinable package static var responseRange: Int { 1 }
        @inlinable package static var responsePut: Int { 2 }
        @inlinable package static var responseDeleteRange: Int { 3 }
        @inlinable package static var responseTxn: Int { 4 }
    }

    /// etcdserverpb.TxnRequest
    @usableFromInline package enum TxnRequest {
        @inlinable package static var compare: Int { 1 }
        @inlinable package static var success: Int { 2 }
        @inlinable package static var failure: Int { 3 }
    }

    /// etcdserverpb.TxnResponse
    @usableFromInline package enum TxnResponse {
        @inlinable package static var header: Int { 1 }
        @inlinable package static var succeeded: Int { 2 }
        @inlinable package static var responses: Int { 3 }
    }

    /// etcdserverpb.WatchResponse
    @usableFromInline package enum WatchResponse {
        @inlinable package static var header: Int { 1 }
        @inlinable package static var watchId: Int { 2 }
        @inlinable package static var created: Int { 3 }
        @inlinable package static var canceled: Int { 4 }
        @inlinable package static var compactRevision: Int { 5 }
        @inlinable package static var cancelReason: Int { 6 }
        @inlinable package static var fragment: Int { 7 }
        @inlinable package static var events: Int { 11 }
    }

    /// k8s.io.apimachinery.pkg.runtime.RawExtension
    @usableFromInline package enum RawExtension {
        @inlinable package static var raw: Int { 1 }
    }

    /// k8s.io.apimachinery.pkg.runtime.TypeMeta
    @usableFromInline package enum TypeMeta {
        @inlinable package static var apiVersion: Int { 1 }
        @inlinable package static var kind: Int { 2 }
    }

    /// k8s.io.apimachinery.pkg.runtime.Unknown
    @usableFromInline package enum Unknown {
        @inlinable package static var typeMeta: Int { 1 }
        @inlinable package static var raw: Int { 2 }
        @inlinable package static var contentEncoding: Int { 3 }
        @inlinable package static var contentType: Int { 4 }
    }

    /// k8s.io.apimachinery.pkg.apis.meta.v1.Duration
    @usableFromInline package enum Duration {
        @inlinable package static var duration: Int { 1 }
    }

    /// k8s.io.apimachinery.pkg.apis.meta.v1.ObjectMeta
    @usableFromInline package enum ObjectMeta {
        @inlinable package static var name: Int { 1 }
        @inlinable package static var generateName: Int { 2 }
        @inlinable package static var namespace: Int { 3 }
        @inlinable package static var selfLink: Int { 4 }
        @inlinable package static var uid: Int { 5 }
        @inlinable package static var resourceVersion: Int { 6 }
        @inlinable package static var generation: Int { 7 }
        @inlinable package static var creationTimestamp: Int { 8 }
        @inlinable package static var deletionTimestamp: Int { 9 }
        @inlinable package static var deletionGracePeriodSeconds: Int { 10 }
        @inlinable package static var labels: Int { 11 }
        @inlinable package static var annotations: Int { 12 }
        @inlinable package static var ownerReferences: Int { 13 }
        @inlinable package static var finalizers: Int { 14 }
        @inlinable package static var managedFields: Int { 17 }
    }

    /// k8s.io.apimachinery.pkg.apis.meta.v1.PartialObjectMetadata
    @usableFromInline package enum PartialObjectMetadata {
        @inlinable package static var metadata: Int { 1 }
    }

    /// k8s.io.apimachinery.pkg.apis.meta.v1.PartialObjectMetadataList
    @usableFromInline package enum PartialObjectMetadataList {
        @inlinable package static var metadata: Int { 1 }
        @inlinable package static var items: Int { 2 }
    }

    /// k8s.io.apimachinery.pkg.apis.meta.v1.Time
    @usableFromInline package enum Time {
        @inlinable package static var seconds: Int { 1 }
        @inlinable package static var nanos: Int { 2 }
    }

    /// k8s.io.apimachinery.pkg.apis.meta.v1.Verbs
    @usableFromInline package enum Verbs {
        @inlinable package static var items: Int { 1 }
    }

    /// k8s.io.apimachinery.pkg.apis.meta.v1.WatchEvent
    @usableFromInline package enum WatchEvent {
        @inlinable package static var type: Int { 1 }
        @inlinable package static var object: Int { 2 }
    }

    /// k8s.io.apiextensions_apiserver.pkg.apis.apiextensions.v1.JSONSchemaPropsOrArray
    @usableFromInline package enum JSONSchemaPropsOrArray {
        @inlinable package static var schema: Int { 1 }
        @inlinable package static var jSONSchemas: Int { 2 }
    }

    /// k8s.io.apiextensions_apiserver.pkg.apis.apiextensions.v1.JSONSchemaPropsOrBool
    @usableFromInline package enum JSONSchemaPropsOrBool {
        @inlinable package static var allows: Int { 1 }
        @inlinable package static var schema: Int { 2 }
    }

    /// k8s.io.apimachinery.pkg.util.intstr.IntOrString
    @usableFromInline package enum IntOrString {
        @inlinable package static var type: Int { 1 }
        @inlinable package static var intVal: Int { 2 }
        @inlinable package static var strVal: Int { 3 }
    }

    /// k8s.io.apimachinery.pkg.api.resource.Quantity
    @usableFromInline package enum Quantity {
        @inlinable package static var string: Int { 1 }
    }

    /// k8s.io.api.resource.v1beta1.BasicDevice
    @usableFromInline package enum BasicDevice {
        @inlinable package static var attributes: Int { 1 }
        @inlinable package static var capacity: Int { 2 }
        @inlinable package static var consumesCounters: Int { 3 }
        @inlinable package static var nodeName: Int { 4 }
        @inlinable package static var nodeSelector: Int { 5 }
        @inlinable package static var allNodes: Int { 6 }
        @inlinable package static var taints: Int { 7 }
        @inlinable package static var bindsToNode: Int { 8 }
        @inlinable package static var bindingConditions: Int { 9 }
        @inlinable package static var bindingFailureConditions: Int { 10 }
        @inlinable package static var allowMultipleAllocations: Int { 11 }
        @inlinable package static var nodeAllocatableResources: Int { 14 }
    }

    /// k8s.io.api.resource.v1beta1.Device
    @usableFromInline package enum Device {
        @inlinable package static var name: Int { 1 }
        @inlinable package static var basic: Int { 2 }
    }

    /// k8s.io.api.resource.v1beta1.DeviceCapacity
    @usableFromInline package enum DeviceCapacity {
        @inlinable package static var value: Int { 1 }
        @inlinable package static var requestPolicy: Int { 2 }
    }

    /// k8s.io.api.resource.v1beta1.ResourceSlice
    @usableFromInline package enum ResourceSlice {
        @inlinable package static var metadata: Int { 1 }
        @inlinable package static var spec: Int { 2 }
    }

    /// k8s.io.api.resource.v1beta1.ResourceSliceSpec
    @usableFromInline package enum ResourceSliceSpec {
        @inlinable package static var driver: Int { 1 }
        @inlinable package static var pool: Int { 2 }
        @inlinable package static var nodeName: Int { 3 }
        @inlinable package static var nodeSelector: Int { 4 }
        @inlinable package static var allNodes: Int { 5 }
        @inlinable package static var devices: Int { 6 }
        @inlinable package static var perDeviceNodeSelection: Int { 7 }
        @inlinable package static var sharedCounters: Int { 8 }
        @inlinable package static var partitionTypeAttribute: Int { 9 }
        @inlinable package static var skipNodeOperations: Int { 10 }
    }

    /// martlet.unstructured.Object
    @usableFromInline package enum Object {
        @inlinable package static var metadata: Int { 1 }
        @inlinable package static var members: Int { 2 }
        @inlinable package static var apiVersion: Int { 3 }
        @inlinable package static var kind: Int { 4 }
    }

    /// martlet.unstructured.ObjectList
    @usableFromInline package enum ObjectList {
        @inlinable package static var metadata: Int { 1 }
        @inlinable package static var items: Int { 2 }
        @inlinable package static var apiVersion: Int { 3 }
        @inlinable package static var kind: Int { 4 }
    }

    /// martlet.store.SnapshotChunk
    @usableFromInline package enum SnapshotChunk {
        @inlinable package static var announcement: Int { 1 }
        @inlinable package static var data: Int { 2 }
        @inlinable package static var checksum: Int { 3 }
    }

}
