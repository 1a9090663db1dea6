import Core
import KubernetesClient
import Testing

@testable import Proxy

struct WakeOnRequestTests {
    private let start = Instant(nanosecondsSinceEpoch: 0)
    private let pod = Conntrack.Peer(address: .of("10.244.0.2"), port: 8080)

    private func port(_ name: String = "web", at address: String = "10.96.0.7", isAwake: Bool) -> ServicePort {
        var port = ServicePort(name, at: .of(address), to: isAwake ? [self.pod.address] : [])
        port.idleTime = .seconds(20)
        return port
    }

    private func routes(_ ports: ServicePort...) -> [Frontend: ServiceRoute] {
        Dictionary(uniqueKeysWithValues: ports.flatMap(ServiceRoute.all).map { ($0.frontend, $0) })
    }

    private func packet(_ id: Int, to address: String, port: UInt16 = 80) -> PacketQueue.Packet {
        .init(id: UInt32(id), destination: Frontend(family: .ipv4, address: .of(address), transport: .tcp, port: port))
    }

    @Test func theTableHoldsConnectionsOnlyWhileAServiceAsks() {
        var maps = ServiceMaps(.dualStack())
        let plain = maps.table
        var web = self.port(isAwake: true)
        web.endpoints[0].isEnding = true
        maps.set(web)
        #expect(maps.takeChanges(isWhole: true).additions.compactMap(\.value) == [.goto("hold")])
        #expect(maps.table.queue != nil)
        web.idleTime = nil
        maps.set(web)
        #expect(maps.table == plain)
    }

    @Test func destinationsAreReadFromBothFamilies() {
        let ports: [UInt8] = [200, 0, 1, 187]
        for address in [IPAddress.of("10.96.0.7"), .of("fd00:96::7")] {
            let head: [UInt8] = address.isIPv4 ? [0x45, 0, 0, 0, 0, 0, 0, 0, 0, 6, 0, 0] : [0x60, 0, 0, 0, 0, 0, 6, 0]
            let packet = Array([head, address.bytes.reversed(), address.bytes, ports].joined())
            let expected = Frontend(family: address.family, address: address, transport: .tcp, port: 443)
            #expect(Frontend(packet: packet) == expected)
            #expect(packet.indices.allSatisfy { Frontend(packet: Array(packet[..<$0])) == nil })
        }
    }

    @Test func aFloodDoesNotCrowdOutAnotherService() {
        let flooded = self.port("flooded", at: "10.96.0.8", isAwake: false)
        var held = HeldPackets()
        var web = self.port(isAwake: false)
        web.nodePort = 30080
        let arrivals =
            (1...5000).map { self.packet($0, to: "10.96.0.8") } + [self.packet(0, to: "192.0.2.1", port: 30080)]
        let first = held.step(arrivals: arrivals, routes: self.routes(flooded, web), now: self.start)
        #expect(first.wanted == [flooded.owner, web.owner])
        #expect(first.verdicts.count == 5000 - HeldPackets.packetsMax)

        web.endpoints = self.port(isAwake: true).endpoints
        let routes = self.routes(flooded, web)
        let woken = held.step(arrivals: [], routes: routes, now: self.start).verdicts
        #expect(woken.map(\.id) == [0] && woken.map(\.verdict) == [.retry])
        let late = held.step(arrivals: [], routes: routes, now: self.start + HeldPackets.holdTime).verdicts
        #expect(late.map(\.verdict) == Array(repeating: .drop, count: HeldPackets.packetsMax))
        #expect(held.step(arrivals: [], routes: routes, now: self.start + HeldPackets.holdTime).wanted.isEmpty)
    }

    @Test func useLastsUntilNoConnectionIsOpen() {
        let ports = [self.port(isAwake: true), self.port("asleep", isAwake: false)]
        let services = Dictionary(grouping: ports, by: \.owner)
        var use = ServiceUse()
        func report(at second: Int, new: Set<Conntrack.Peer> = [], open: Set<Conntrack.Peer> = []) -> String {
            use.look(at: new, of: services, now: self.start + .seconds(second))
            use.didScan(open: open, of: services, now: self.start + .seconds(second))
            return use.report(on: services)
        }
        #expect(report(at: 0) == "default/web", "its past is not known")
        #expect(report(at: 2) == "")
        #expect(report(at: 4, open: [self.pod]) == "", "a probe is no use")
        #expect(report(at: 6, new: [self.pod]) == "default/web")
        #expect(report(at: 8, open: [self.pod]) == "default/web")
        #expect(report(at: 10) == "")
        #expect(report(at: 20) == "default/web", "the kernel may have forgotten a connection")
    }

    @Test func aLongReportNamesTheSleepingServices() {
        let ports = (0..<ServiceUse.namesMax).map { self.port("s\($0)", isAwake: true) } + [self.port(isAwake: false)]
        let services = Dictionary(grouping: ports, by: \.owner)
        var use = ServiceUse()
        use.note(services.keys, of: services, now: self.start)
        #expect(use.report(on: services) == "default/web,*")
    }
}
