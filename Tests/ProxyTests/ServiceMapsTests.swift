import Core
import KubernetesClient
import Testing

@testable import Proxy

struct ServiceMapsTests {
    private func owner(of address: IPAddress, port: UInt16 = 80, in maps: inout ServiceMaps) -> String? {
        _ = maps.takeChanges(isWhole: false)
        return maps.routes[Frontend(family: .ipv4, address: address, transport: .tcp, port: port)]?.port.owner.name
    }

    @Test func aChangeTouchesOnlyItsServiceAndNoChain() {
        var maps = ServiceMaps(.dualStack())
        let empty = maps.table
        for number in UInt32(1)...200 {
            let endpoints = (0..<10).map { IPAddress(ipv4Number: 0x0AF4_0000 + number * 16 + $0) }
            maps.set(ServicePort("s\(number)", at: IPAddress(ipv4Number: 0x0A60_0100 + number), to: endpoints))
        }
        maps.set(ServicePort("web", at: .of("10.96.0.7"), to: [.of("10.244.0.2")]))
        _ = maps.takeChanges(isWhole: true)
        maps.set(ServicePort("web", at: .of("10.96.0.7"), to: [.of("10.244.0.2"), .of("10.244.0.3")]))
        let batch = maps.takeChanges(isWhole: false)
        #expect(batch.removals.map(\.value) == [.goto("cluster-tcp-v4-1")])
        #expect(batch.additions.map(\.collection) == ["services-v4", "endpoints-tcp-v4", "hairpins-v4"])
        #expect(maps.table == empty)
        #expect(maps.takeChanges(isWhole: false).isEmpty)
    }

    /// Few addresses and ports, so that Services contend for them.
    private func randomPort(_ name: String, using random: inout SeededGenerator) -> ServicePort {
        func addresses(_ base: UInt32, upTo count: Int) -> [IPAddress] {
            (1...4).shuffled(using: &random).prefix(.random(in: 0...count, using: &random)).sorted()
                .map { IPAddress(ipv4Number: base + $0) }
        }
        let address = IPAddress(ipv4Number: 0x0A60_0000 + .random(in: 1...6, using: &random))
        var port = ServicePort(name, at: address, to: addresses(0x0AF4_0000, upTo: 4))
        port.port = [80, 8080].randomElement(using: &random) ?? 80
        port.externalAddresses = (addresses(0x0A60_0000, upTo: 1) + addresses(0x0AF4_0000, upTo: 2))
            .filter { $0 != address }
        port.guardedAddresses = Array(port.externalAddresses.prefix(.random(in: 0...1, using: &random)))
        port.nodePort = [nil, 30000, 30001].randomElement(using: &random) ?? nil
        port.affinitySeconds = [nil, nil, 60].randomElement(using: &random) ?? nil
        port.isExternalTrafficLocal = .random(using: &random)
        port.isInternalTrafficLocal = .random(using: &random)
        for index in port.endpoints.indices { port.endpoints[index].isLocal = .random(using: &random) }
        return port
    }

    @Test(arguments: [1, 2] as [UInt64]) func changesAddUpToWhatAFreshStartWrites(seed: UInt64) {
        var random = SeededGenerator(seed: seed)
        var maps = ServiceMaps(.dualStack())
        var kernel = Set<NftElement>()
        var services = [ObjectKey: [ServicePort]]()
        for _ in 0..<100 {
            for name in ["a", "b", "c", "kubernetes"] where Bool.random(using: &random) {
                let port = self.randomPort(name, using: &random)
                services[port.owner] = Int.random(in: 0..<4, using: &random) == 0 ? [] : [port]
                maps.update(port.owner, ports: services[port.owner] ?? [])
            }
            let batch = maps.takeChanges(isWhole: false)
            #expect(kernel.isSuperset(of: batch.removals))
            kernel.subtract(batch.removals)
            #expect(kernel.isDisjoint(with: batch.additions))
            kernel.formUnion(batch.additions)
            var fresh = ServiceMaps(.dualStack())
            for (key, ports) in services { fresh.update(key, ports: ports) }
            #expect(kernel == Set(fresh.takeChanges(isWhole: true).additions))
            #expect(fresh.table.chains.allSatisfy { maps.table.chains[$0.key] == $0.value })
            #expect(fresh.table.collections == maps.table.collections)
            for case .goto(let chain)? in kernel.map(\.value) { #expect(maps.table.chains[chain] != nil) }
        }
    }

    @Test func clusterAddressesWinOverExternalOnesWhicheverComesFirst() {
        var maps = ServiceMaps(.dualStack())
        var thief = ServicePort("a", at: .of("10.96.0.8"), to: [])
        thief.externalAddresses = [.of("10.96.0.10")]
        var dns = ServicePort("dns", at: .of("10.96.0.10"), to: [])
        maps.set(thief)
        #expect(self.owner(of: .of("10.96.0.10"), in: &maps) == "a")
        maps.set(dns)
        #expect(self.owner(of: .of("10.96.0.10"), in: &maps) == "dns")
        dns.port = 53
        maps.set(dns)
        #expect(self.owner(of: .of("10.96.0.10"), in: &maps) == nil)
    }

    /// The API server listens at the node's address, which may be an external address at other ports. Whoever writes
    /// endpoints of another service takes nothing away by them.
    @Test(arguments: [("kubernetes", nil), ("other", "thief")])
    func externalAddressesLeadNobodyAwayFromTheAPIServer(name: String, winner: String?) {
        var maps = ServiceMaps(.dualStack())
        var thief = ServicePort("thief", at: .of("10.96.0.8"), to: [])
        thief.externalAddresses = [.of("192.0.2.1")]
        var second = thief
        second.port = 8080
        maps.update(thief.owner, ports: [thief, second])
        #expect(self.owner(of: .of("192.0.2.1"), port: 8080, in: &maps) == "thief")
        maps.set(ServicePort(name, at: .of("10.96.0.1"), to: [.of("192.0.2.1")]))
        #expect(self.owner(of: .of("192.0.2.1"), port: 8080, in: &maps) == winner)
        #expect(self.owner(of: .of("192.0.2.1"), in: &maps) == "thief")
    }

    @Test func endpointsThatEndServeWhereNoOthersDo() {
        var port = ServicePort("web", at: .of("10.96.0.7"), to: [.of("10.244.0.2"), .of("10.244.1.2")])
        port.endpoints[0].isEnding = true
        port.endpoints[1].isLocal = false
        port.isExternalTrafficLocal = true
        #expect(port.internalEndpoints.map(\.address) == [.of("10.244.1.2")])
        #expect(port.externalEndpoints.map(\.address) == [.of("10.244.0.2")])
        port.endpoints[1].isEnding = true
        #expect(port.internalEndpoints.map(\.address) == [.of("10.244.0.2"), .of("10.244.1.2")])
    }

    @Test func pickersDoNotPileUpWhileAServiceGrows() {
        var maps = ServiceMaps(.dualStack())
        var port = ServicePort(
            "web",
            at: .of("10.96.0.7"),
            to: (1...24).map { IPAddress(ipv4Number: 0x0AF4_0000 + $0) }
        )
        port.nodePort = 30080
        port.isExternalTrafficLocal = true
        let all = port.endpoints
        let before = maps.table.chains.count
        for count in 1...24 {
            for local in 0...count {
                port.endpoints = Array(all.prefix(count))
                for index in local..<count { port.endpoints[index].isLocal = false }
                maps.set(port)
                _ = maps.takeChanges(isWhole: false)
                #expect(maps.table.chains["node-tcp-v4-\(count)-local-\(local)"] != nil)
            }
        }
        #expect(maps.table.chains.count < before + 256)
    }
}
