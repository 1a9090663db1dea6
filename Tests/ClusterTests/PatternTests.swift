import Foundation
import TestSupport
import Testing

/// Pods of several containers, one for each of the patterns that they are made for.
@Suite(.serialized)
struct PatternTests {
    @Test(.isolatedMachine, .long) func sidecarsAmbassadorsAndAdaptersWork() throws {
        let manifests = try #require(Bundle.module.url(forResource: "Patterns", withExtension: nil)).path
        let output = try IsolatedMachine.run(
            """
            timeout 100 $M up $F --detach --sample >/dev/null
            k apply -f \(manifests) >/dev/null
            k wait --for=jsonpath='{.status.phase}'=Succeeded pod/shop pod/client --timeout=120s >/dev/null
            k wait --for=condition=Ready pod/till --timeout=120s >/dev/null
            echo "== sidecar"; k exec collector -- cat /logs/all
            echo "== ambassador"; k logs client -c client
            metrics() { k exec collector -- wget -qO- http://till:9100/cgi-bin/metrics | grep till_; }
            echo "== adapter"; eventually metrics
            echo "== pods"; k get pods -A
            """
        )
        #expect(output["sidecar"] == "shop order 1\nshop order 2\nshop order 3", "\(output)")
        #expect(output["ambassador"] == "stored by backend-0\nevery member says blue", "\(output)")
        #expect(output["adapter"] == "till_sales_total 42\ntill_refunds_total 3", "\(output)")
    }
}
