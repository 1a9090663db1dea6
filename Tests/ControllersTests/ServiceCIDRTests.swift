import ControllerRuntime
import Controllers
import Core
import KubernetesAPI
import KubernetesClient
import Testing
import Wire

/// The finalizer and the condition of ServiceCIDRs.
struct ServiceCIDRTests {
    private let start = Instant(nanosecondsSinceEpoch: 1_700_000_000_000_000_000)

    private func range(_ name: String, _ cidr: String) -> NetworkingV1.ServiceCIDR {
        NetworkingV1.ServiceCIDR {
            $0.metadata.name = name
            $0.spec.cidrs = [cidr]
        }
    }

    /// Returns the ServiceCIDR as the controller leaves it, while a Service has the address 10.1.0.7.
    private func reconciled(
        _ range: NetworkingV1.ServiceCIDR,
        beside other: NetworkingV1.ServiceCIDR? = nil,
        after seconds: Int = 10
    ) throws -> NetworkingV1.ServiceCIDR {
        var world = World()
        world.insert(range)
        if let other { world.insert(other) }
        world.insert(NetworkingV1.IPAddress(clusterIP: try #require(IPAddress("10.1.0.7")), of: MetaV1.ObjectMeta()))
        let now = self.start + .seconds(seconds)
        switch ServiceCIDRController().reconcile(ObjectKey(range.metadata), world, now: now).writes.first?.action {
        case .update(let object), .updateStatus(let object): return NetworkingV1.ServiceCIDR(underlying: object)
        default: return range
        }
    }

    @Test func aRangeStaysWhileAnAddressNeedsIt() throws {
        var range = try self.reconciled(self.reconciled(self.range("a", "10.1.0.0/24")))
        #expect(range.metadata.finalizers == ["networking.k8s.io/service-cidr-finalizer"])
        #expect(range.readiness?.status == .true)
        #expect(try self.reconciled(range, after: 99) == range)
        range.metadata.deletionTimestamp = MetaV1.Time(self.start)
        range = try self.reconciled(range)
        #expect(range.readiness?.reason == "Terminating" && !range.metadata.finalizers.isEmpty)
        // The address is the broadcast address of this one.
        #expect(try self.reconciled(range, beside: self.range("b", "10.1.0.0/29")) == range)
        var other = self.range("b", "10.1.0.0/28")
        #expect(try self.reconciled(range, beside: other, after: 9) == range)
        #expect(try self.reconciled(range, beside: other).metadata.finalizers.isEmpty)
        other.metadata.deletionTimestamp = MetaV1.Time(self.start)
        #expect(try self.reconciled(range, beside: other) == range)
    }
}
