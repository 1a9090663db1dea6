import KubernetesAPI
import Testing
import Wire

/// What may change in a claim on a volume.
struct ClaimValidationTests {
    private static func claim(_ size: String, phase: String, rest: String = "") -> String {
        """
        {"metadata":{"name":"c","namespace":"n"},"spec":{"accessModes":["ReadWriteOnce"],\(rest)
        "resources":{"requests":{"storage":"\(size)"}}},"status":{"phase":"\(phase)","capacity":{"storage":"2Gi"}}}
        """
    }

    private func errors(_ new: String, from old: String) throws -> [String] {
        try updateErrors(CoreV1.PersistentVolumeClaim.self, new, from: old)
    }

    @Test func sizes() throws {
        let old = Self.claim("5Gi", phase: "Bound")
        #expect(try self.errors(Self.claim("6Gi", phase: "Bound"), from: old) == [])
        #expect(try self.errors(Self.claim("3Gi", phase: "Bound"), from: old) == [])
        #expect(
            try self.errors(Self.claim("2Gi", phase: "Bound"), from: old)
                == ["spec.resources.requests.storage: Forbidden: field can not be less than status.capacity"]
        )
    }

    /// The annotation takes precedence over the field, and quotas and policies have judged a claim by it.
    @Test func theLegacyClassStaysUntilTheFieldHasIt() throws {
        let key = VolumeAnnotation.betaStorageClass
        func claim(annotation: String?, field: String?) -> String {
            let text = Self.claim("5Gi", phase: "Pending", rest: field.map { #""storageClassName":"\#($0)","# } ?? "")
            let annotations = annotation.map { #""annotations":{"\#(key)":"\#($0)"},"# } ?? ""
            return text.replacing(#""name":"#, with: annotations + #""name":"#)
        }
        func rejection(of value: String) -> [String] {
            [#"metadata.annotations.\#(key): Invalid value: "\#(value)": field is immutable"#]
        }
        let old = claim(annotation: "a", field: nil)
        #expect(try self.errors(claim(annotation: "b", field: nil), from: old) == rejection(of: "b"))
        #expect(try self.errors(claim(annotation: nil, field: nil), from: old) == rejection(of: ""))
        #expect(try self.errors(old, from: claim(annotation: nil, field: nil)) == rejection(of: "a"))
        #expect(try self.errors(claim(annotation: nil, field: "a"), from: old) == [])
        #expect(try self.errors(claim(annotation: "a", field: "a"), from: old) == [])
        #expect(try self.errors(claim(annotation: "a", field: "b"), from: old).map { $0.prefix(5) } == ["spec:"])
    }

    @Test func theRestStays() throws {
        let fixed = "spec: Forbidden: spec is immutable after creation except resources.requests and "
        let pending = Self.claim("5Gi", phase: "Pending")
        let grown = try self.errors(Self.claim("6Gi", phase: "Pending"), from: pending)
        #expect(grown.count == 1 && grown[0].hasPrefix(fixed))
        let named = Self.claim("5Gi", phase: "Pending", rest: #""storageClassName":"s","volumeName":"v","#)
        #expect(try self.errors(named, from: pending) == [])
        let renamed = try self.errors(named.replacing(#""v""#, with: #""w""#), from: named)
        #expect(renamed.count == 1 && renamed[0].hasPrefix(fixed))
    }
}
