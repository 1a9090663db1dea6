import KubernetesAPI
import Testing

@testable import ClientSession
@testable import CommandLineTool

struct PortMappingTests {
    @Test(arguments: [("80", 80, 80), ("8080:80", 8080, 80), (":80", 0, 80), ("0:80", 0, 80)])
    func mappingsAreRead(text: String, local: UInt16, remote: UInt16) throws {
        let mapping = try PortMapping(text)
        #expect(mapping.local == local)
        #expect(mapping.remote == remote)
    }

    @Test(arguments: [
        ("1:2:3", "invalid port format '1:2:3'"), ("80:0", "remote port must be > 0"),
        ("a:80", "error parsing local port 'a': strconv.ParseUint: parsing \"a\": invalid syntax"),
        ("80:", "error parsing remote port '': strconv.ParseUint: parsing \"\": invalid syntax"),
        ("80:65536", "error parsing remote port '65536': strconv.ParseUint: parsing \"65536\": value out of range"),
    ])
    func otherTextsAreRefused(text: String, message: String) {
        let error = #expect(throws: CommandError.self) { try PortMapping(text) }
        #expect(error?.message == message)
    }

    @Test func addressesAreReadInOrder() throws {
        let addresses = try ListenAddress.parse(["localhost", "10.0.0.1", "::1"])
        #expect(addresses.map(\.host) == ["10.0.0.1", "127.0.0.1", "::1"])
        #expect(addresses.map(\.isOptional) == [false, true, false])
        #expect(throws: CommandError.self) { try ListenAddress.parse(["example"]) }
    }
}
