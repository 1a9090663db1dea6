import KubernetesAPI
import Testing
import Wire

struct ServiceValidationTests {
    private static func service(_ spec: String) -> String {
        #"{"metadata":{"name":"s","namespace":"n"},"spec":{"ports":[{"port":80}],\#(spec)}}"#
    }

    private static let onlyForBalancers = "Forbidden: may only be used when `type` is 'LoadBalancer'"
    private static let balanced = #""clusterIP":"10.0.0.1","type":"LoadBalancer""#

    @Test(arguments: [
        (#""clusterIP":"10.0.0.1","ipFamilies":["IPv4"],"ipFamilyPolicy":"SingleStack""#, []),
        (
            #""clusterIP":"10.0.0.1","ipFamilies":["IPv6","x"],"ipFamilyPolicy":"x""#,
            [
                #"spec.ipFamilies[1]: Unsupported value: "x": supported values: "IPv4", "IPv6""#,
                #"spec.ipFamilyPolicy: Unsupported value: "x": supported values: "PreferDualStack", "#
                    + #""RequireDualStack", "#
                    + #""SingleStack""#,
                #"spec.clusterIPs[0]: Invalid value: "10.0.0.1": expected an IPv6 value as indicated by "#
                    + #"`ipFamilies[0]`"#,
            ]
        ),
        (
            #""clusterIP":"10.0.0.1","clusterIPs":["10.0.0.1","10.0.0.2"],"ipFamilies":["IPv4","IPv4"]"#,
            [
                #"spec.ipFamilies[1]: Duplicate value: "IPv4""#,
                #"spec.clusterIPs: Invalid value: ["10.0.0.1","10.0.0.2"]: may specify no more than "#
                    + #"one IP for "#
                    + "each IP family",
            ]
        ),
        // Another service's address, taken for one of the other family.
        (
            #""clusterIP":"10.0.0.1","clusterIPs":["10.0.0.1","::ffff:10.0.0.2"],"ipFamilies":["IPv4","IPv6"]"#,
            [#"spec.clusterIPs[1]: Invalid value: "::ffff:10.0.0.2": must not be an IPv4-mapped IPv6 address"#]
        ),
        (
            #""clusterIP":"None","clusterIPs":["None","10.0.0.2"]"#,
            [
                #"spec.clusterIPs: Invalid value: ["None","10.0.0.2"]: 'None' must be the first and "#
                    + #"only value"#
            ]
        ),
        (
            #""type":"ExternalName","externalName":"a.b","ipFamilies":["IPv4"],"ipFamilyPolicy":"SingleStack""#,
            [
                "spec.ipFamilies: Forbidden: may not be set for ExternalName services",
                "spec.ipFamilyPolicy: Forbidden: may not be set for ExternalName services",
            ]
        ),
        (
            #""sessionAffinity":"ClientIP","sessionAffinityConfig":{"clientIP":{"timeoutSeconds":86401}}"#,
            [
                "spec.sessionAffinityConfig.clientIP.timeoutSeconds: Invalid value: 86401: must be greater than 0 and "
                    + "less than 86400"
            ]
        ),
        (
            #""externalIPs":["127.0.0.1","1.2"]"#,
            [
                #"spec.externalIPs[0]: Invalid value: "127.0.0.1": may not be in the loopback range (127.0.0.0/8, "#
                    + "::1/128)",
                #"spec.externalIPs[1]: Invalid value: "1.2": must be a valid IP address, (e.g. 10.9.8.7 or "#
                    + "2001:db8::ffff)",
            ]
        ),
        (#"\#(Self.balanced),"loadBalancerSourceRanges":[" 10.0.0.0/8 "],"loadBalancerClass":"a.b/c""#, []),
        (
            #""loadBalancerSourceRanges":["10.0.0.0"],"loadBalancerClass":"c","allocateLoadBalancerNodePorts":true"#,
            [
                "spec.LoadBalancerSourceRanges: \(Self.onlyForBalancers)",
                #"spec.LoadBalancerSourceRanges[0]: Invalid value: "10.0.0.0": must be a valid CIDR value, (e.g. "#
                    + "10.9.8.0/24 or 2001:db8::/64)",
                "spec.allocateLoadBalancerNodePorts: \(Self.onlyForBalancers)",
                "spec.loadBalancerClass: \(Self.onlyForBalancers)",
            ]
        ),
        (#"\#(Self.balanced),"externalTrafficPolicy":"Local","healthCheckNodePort":30000"#, []),
        (
            #"\#(Self.balanced),"externalTrafficPolicy":"Local""#, ["spec.healthCheckNodePort: Required value"]
        ),
        (
            #""healthCheckNodePort":30000,"externalTrafficPolicy":"Local""#,
            [
                #"spec.externalTrafficPolicy: Invalid value: "Local": may only be set for externally-accessible "#
                    + #"services"#,
                "spec.healthCheckNodePort: Invalid value: 30000: may only be set when `type` is 'LoadBalancer' and "
                    + "`externalTrafficPolicy` is 'Local'",
            ]
        ),
        (
            #""trafficDistribution":"x","internalTrafficPolicy":"x""#,
            [
                #"spec.internalTrafficPolicy: Unsupported value: "x": supported values: "Cluster", "Local""#,
                #"spec.trafficDistribution: Unsupported value: "x": supported values: "PreferClose", "#
                    + #""PreferSameZone", "PreferSameNode""#,
            ]
        ),
    ])
    func specifications(spec: String, expected: [String]) throws {
        #expect(try creationErrors(CoreV1.Service.self, Self.service(spec)) == expected)
    }

    @Test func changes() throws {
        func errors(_ spec: String, from old: String) throws -> [String] {
            try updateErrors(CoreV1.Service.self, Self.service(spec), from: Self.service(old))
        }
        let both = #""clusterIP":"10.0.0.1","clusterIPs":["10.0.0.1","fd::1"],"ipFamilies":["IPv4","IPv6"]"#
        let one = #""clusterIP":"10.0.0.1","clusterIPs":["10.0.0.1"],"ipFamilies":["IPv4"]"#
        #expect(try errors(both + #","ipFamilyPolicy":"PreferDualStack""#, from: one) == [])
        #expect(try errors(one + #","ipFamilyPolicy":"SingleStack""#, from: both) == [])
        #expect(
            try errors(one, from: both) == [
                #"spec.ipFamilyPolicy: Invalid value: null: must be set to 'SingleStack' when releasing the "#
                    + #"secondary "#
                    + "clusterIP",
                #"spec.ipFamilyPolicy: Invalid value: null: must be set to 'SingleStack' when releasing the "#
                    + #"secondary "#
                    + "ipFamily",
            ]
        )
        #expect(try errors(#""type":"ExternalName","externalName":"a.b""#, from: one) == [])
        #expect(
            try errors(
                #"\#(Self.balanced),"loadBalancerClass":"b""#,
                from: #"\#(Self.balanced),"loadBalancerClass":"a""#
            )
                == [#"spec.loadBalancerClass: Invalid value: "b": may not change once set"#]
        )
    }

    /// Behind a service stands what other machines may reach, by whatever text it is named.
    @Test(
        arguments: [
            ("10.0.0.1", nil), ("2001:db8::1", nil), ("::ffff:10.0.0.1", nil),
            ("0.0.0.0", "may not be unspecified (0.0.0.0)"), ("::", "may not be unspecified (::)"),
            ("127.0.0.1", Self.loopback), ("::1", Self.loopback), ("0:0:0:0:0:0:0:1", Self.loopback),
            ("::ffff:127.9.9.9", Self.loopback), ("::FFFF:7f00:1", Self.loopback), ("169.254.169.254", Self.linkLocal),
            ("::ffff:169.254.169.254", Self.linkLocal), ("fe80::1", Self.linkLocal), ("febf::1", Self.linkLocal),
            ("224.0.0.1", Self.multicast), ("ff02::1", Self.multicast),
        ] as [(String, String?)]
    )
    func endpointsAreReachable(address: String, forbidden: String?) throws {
        let type = address.contains(":") && !address.lowercased().contains("ffff") ? "IPv6" : "IPv4"
        let slice =
            #"{"metadata":{"name":"s","namespace":"n"},"addressType":"\#(type)","ports":[],"#
            + #""endpoints":[{"addresses":["\#(address)"]}]}"#
        let mapped = type == "IPv4" && address.contains(":") ? "must not be an IPv4-mapped IPv6 address" : nil
        let long = address.hasPrefix("0:") ? #"must be in canonical form ("::1")"# : nil
        func texts(_ field: String, _ details: String?...) -> [String] {
            details.compactMap(\.self).map { #"\#(field): Invalid value: "\#(address)": \#($0)"# }
        }
        let sliceErrors = texts("endpoints[0].addresses[0]", mapped, long, forbidden)
        #expect(try creationErrors(DiscoveryV1.EndpointSlice.self, slice) == sliceErrors)
        let endpoints = #"{"metadata":{"name":"s","namespace":"n"},"subsets":[{"addresses":[{"ip":"\#(address)"}]}]}"#
        let errors = texts("subsets[0].addresses[0].ip", mapped, forbidden)
        #expect(try creationErrors(CoreV1.Endpoints.self, endpoints) == errors)
    }

    private static let loopback = "may not be in the loopback range (127.0.0.0/8, ::1/128)"
    private static let linkLocal = "may not be in the link-local range (169.254.0.0/16, fe80::/10)"
    private static let multicast = "may not be in the link-local multicast range (224.0.0.0/24, ff02::/10)"

    @Test(arguments: ["127.1", "10.0.0.1 ", "localhost", "fe80::1%eth0", ""])
    func otherTextIsNoAddress(address: String) throws {
        let slice =
            #"{"metadata":{"name":"s","namespace":"n"},"addressType":"IPv4","ports":[],"#
            + #""endpoints":[{"addresses":["\#(address)"]}]}"#
        let place = #"endpoints[0].addresses[0]: Invalid value: "\#(address)": must be a valid"#
        let errors = try creationErrors(DiscoveryV1.EndpointSlice.self, slice)
        #expect(errors == ["\(place) IP address, (e.g. 10.9.8.7 or 2001:db8::ffff)"])
    }
}
