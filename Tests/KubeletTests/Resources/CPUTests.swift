import KubernetesAPI
import Linux
import Testing
import Wire

@testable import Kubelet

/// Which CPUs a container gets for itself.
struct CPUTests {
    /// Machines of so many sockets, NUMA nodes a socket, cores a node and threads a core; the second threads of all
    /// cores come after the first ones, as on real machines.
    static func machine(sockets: Int, nodes: Int = 1, cores: Int, threads: Int = 2) -> CPUTopology {
        var topology = CPUTopology(places: [:])
        let coresTotal = sockets * nodes * cores
        for core in 0..<coresTotal {
            for thread in 0..<threads {
                topology.places[core + thread * coresTotal] = CPUTopology.Place(
                    core: core,
                    socket: core / (nodes * cores),
                    node: core / cores
                )
            }
        }
        return topology
    }

    private static let two = Self.machine(sockets: 2, cores: 4)

    @Test(arguments: [
        ("", []), ("0", [0]), ("0-3,8", [0, 1, 2, 3, 8]), (" 1 , 3\n", [1, 3]), ("5-5", [5]),
    ]) func listsAreReadAndWritten(_ text: String, _ ids: [Int]) throws {
        let cpus = try #require(CPUSet(text))
        #expect(cpus.ids == Set(ids))
        #expect(CPUSet(cpus.description) == cpus)
    }

    @Test(arguments: ["-", "1-", "3-1", "a", "1,,2", "-1", "1-2-3", "0-99999999999"])
    func nonsenseIsNoList(_ text: String) {
        #expect(CPUSet(text) == nil)
    }

    @Test(arguments: [
        // A whole socket where one is needed, else whole cores, else threads of a core that is broken already.
        (8, "0-15", "0-3,8-11"), (2, "0-15", "0,8"), (1, "0-15", "0"), (1, "1-15", "8"), (3, "0-15", "0-1,8"),
        // The socket with the least left is used up first.
        (2, "1-3,9-11,4-7,12-15", "1,9"), (4, "3,11,4-7,12-15", "3-4,11-12"), (9, "0-15", "0-4,8-11"),
        (16, "0-15", "0-15"), (0, "0-15", ""),
    ]) func cpusLieNearEachOther(_ count: Int, _ free: String, _ expected: String) throws {
        let all = try #require(CPUSet(free))
        let cpus = try #require(CPUChoice.take(count, from: all, in: Self.two))
        #expect(cpus.description == expected)
    }

    @Test func fewerThanWantedIsNone() {
        #expect(CPUChoice.take(3, from: CPUSet([1, 2]), in: Self.two) == nil)
    }

    @Test func theKernelsTopologyIsRead() throws {
        try Scratch.with { scratch in
            func write(_ path: String, _ text: String) throws {
                try Files.makeDirectories(Files.parent("\(scratch)/\(path)"))
                try Files.write(Array(text.utf8), to: "\(scratch)/\(path)")
            }
            try write("cpu/online", "0-3\n")
            for cpu in 0..<4 {
                try write("cpu/cpu\(cpu)/topology/thread_siblings_list", cpu % 2 == 0 ? "0,2\n" : "1,3\n")
                try write("cpu/cpu\(cpu)/topology/physical_package_id", "\(cpu % 2)\n")
            }
            try write("node/node0/cpulist", "0,2\n")
            try write("node/node1/cpulist", "1,3\n")
            try write("node/has_cpu", "0-1\n")
            #expect(CPUTopology.read(scratch) == Self.machine(sockets: 2, cores: 1))
        }
        let own = CPUTopology.read()
        #expect(!own.cpus.isEmpty && own.nodes.contains(0))
    }

    // MARK: The manager

    static func pod(_ uid: String, _ cpus: [String: String], initial: [String: String] = [:]) -> CoreV1.Pod {
        func container(_ name: String, _ cpu: String) -> CoreV1.Container {
            CoreV1.Container {
                $0.name = name
                $0.resources.limits = ["cpu": cpu, "memory": "1Mi"].mapValues { text in
                    Resource.Quantity((try? Quantity(text)) ?? .zero)
                }
                $0.resources.requests = $0.resources.limits
            }
        }
        return CoreV1.Pod {
            $0.metadata.uid = uid
            $0.spec.containers = cpus.sorted { $0.key < $1.key }.map(container)
            $0.spec.initContainers = initial.sorted { $0.key < $1.key }.map(container)
        }
    }

    @Test func onlyWholeCPUsOfGuaranteedPodsAreExclusive() {
        var pod = Self.pod("p", ["a": "2", "b": "1500m"])
        #expect(pod.spec.containers.map { CPUManager.request(of: $0, in: pod) } == [2, 0])
        pod.spec.containers[1].resources.limits["memory"] = nil
        #expect(CPUManager.request(of: pod.spec.containers[0], in: pod) == 0)
    }

    @Test func whatIsGivenOutIsKeptOverARestart() throws {
        try Scratch.with { scratch in
            let path = "\(scratch)/cpu_manager_state"
            func make(_ topology: CPUTopology = Self.two) throws -> CPUManager {
                try CPUManager(topology: topology, reserved: CPUSet([0, 8]), path: path)
            }
            let pod = Self.pod("p", ["c": "2", "d": "1"])
            let manager = try make()
            #expect(manager.cpus(for: "c", of: "p").description == "0-15")
            try manager.allocate(2, to: "c", of: pod, from: nil)
            try manager.allocate(1, to: "d", of: pod, from: NUMAMask([1]))
            #expect(manager.cpus(for: "c", of: "p").description == "1,9")
            #expect(manager.cpus(for: "d", of: "p").description == "4")
            #expect(manager.cpus(for: "x", of: "q").description == "0,2-3,5-8,10-15")
            #expect(
                String(decoding: try Files.read(path), as: UTF8.self)
                    == #"{"policyName":"static","defaultCpuSet":"0,2-3,5-8,10-15","entries":{"p":{"c":"1,9","d":"4"}}}"#
            )
            let next = try make()
            try next.allocate(2, to: "c", of: pod, from: nil)
            #expect(next.cpus(for: "c", of: "p").description == "1,9")
            #expect(throws: OperationError.self) { try make(Self.machine(sockets: 1, cores: 4)) }
            let error = #expect(throws: OperationError.self) {
                try next.allocate(12, to: "c", of: Self.pod("q", ["c": "12"]), from: nil)
            }
            #expect(error?.description.hasSuffix("requested=12, available=11") == true)
            next.release(uid: "p")
            #expect(next.cpus(for: "x", of: "q").description == "0-15")
            #expect(try make().holders.isEmpty)
            for text in ["", "{}", #"{"policyName":"none","defaultCpuSet":"0-15"}"#] {
                try Files.write(Array(text.utf8), to: path)
                let error = #expect(throws: OperationError.self) { try make() }
                #expect(error?.description.contains("delete the CPU manager checkpoint file") == true)
            }
        }
    }

    @Test func initContainersPassTheirsOn() throws {
        try Scratch.with { scratch in
            let manager = try CPUManager(topology: Self.two, reserved: CPUSet([0]), path: "\(scratch)/state")
            let pod = Self.pod("p", ["a": "2", "b": "2"], initial: ["i": "4"])
            try manager.allocate(4, to: "i", of: pod, from: nil)
            try manager.allocate(2, to: "a", of: pod, from: nil)
            try manager.allocate(2, to: "b", of: pod, from: nil)
            let i = manager.cpus(for: "i", of: "p")
            let a = manager.cpus(for: "a", of: "p")
            let b = manager.cpus(for: "b", of: "p")
            #expect(a.union(b) == i && a.intersection(b).isEmpty)
        }
    }

    @Test func reservedCPUsAreNeeded() throws {
        try Scratch.with { scratch in
            for reserved in [CPUSet(), CPUSet([99])] {
                #expect(throws: OperationError.self) {
                    try CPUManager(topology: Self.two, reserved: reserved, path: "\(scratch)/state")
                }
            }
        }
    }
}
