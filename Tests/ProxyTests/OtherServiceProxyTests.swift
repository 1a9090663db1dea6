import Core
import Testing

@testable import Proxy

/// The cluster IPs in the rules of other clusters.
struct OtherServiceProxyTests {
    @Test func theElementsOfASetAreRead() {
        let listing = """
            table ip kube-proxy {
            \tset cluster-ips {
            \t\ttype ipv4_addr
            \t\telements = { 10.43.0.1, 10.43.0.10,
            \t\t\t     10.43.7.9 }
            \t}
            }
            """
        #expect(
            OtherServiceProxy.addresses(inSet: listing).map(\.description) == ["10.43.0.1", "10.43.0.10", "10.43.7.9"]
        )
    }

    @Test func onlyClusterIPsAreReadFromRules() {
        let listing = """
            -A KUBE-SERVICES -d 10.43.0.1/32 -p tcp -m comment --comment "default/kubernetes:https cluster IP" -j SVC
            -A KUBE-SERVICES -d 192.0.2.7/32 -p tcp -m comment --comment "default/web loadbalancer IP" -j EXT
            -A KUBE-SVC-A ! -s 10.42.0.0/16 -d 10.43.0.9/32 -m comment --comment "default/web cluster IP" -j MASQ
            """
        #expect(OtherServiceProxy.addresses(inRules: listing).map(\.description) == ["10.43.0.1"])
    }
}
