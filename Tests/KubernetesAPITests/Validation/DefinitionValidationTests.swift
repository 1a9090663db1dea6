import KubernetesAPI
import Testing

/// What definitions of custom resources may say.
struct DefinitionValidationTests {
    private static func errors(spec: String = "", version: String = "", schema: String = "") throws -> [String] {
        try creationErrors(
            APIExtensionsV1.CustomResourceDefinition.self,
            """
            {"metadata":{"name":"runs.example.org"},"spec":{"group":"example.org","scope":"Cluster",
             "names":{"plural":"runs","singular":"run","kind":"Run","listKind":"RunList"}\(spec),
             "versions":[{"name":"v1","served":true,"storage":true\(version),
              "schema":{"openAPIV3Schema":{"type":"object"\(schema)}}}]}}
            """
        )
    }

    @Test(arguments: [
        (#"["v1beta1"]"#, []), (#"["v2","v1"]"#, []),
        ("[]", ["spec.conversion.conversionReviewVersions: Required value"]),
        (
            #"["v2"]"#,
            [
                #"spec.conversion.conversionReviewVersions: Invalid value: ["v2"]: must include at least one "#
                    + "of v1, v1beta1"
            ]
        ),
    ])
    func hooksConvertByEitherReview(_ versions: String, _ expected: [String]) throws {
        let client = #"{"service":{"name":"converter","namespace":"default"}}"#
        let webhook = #"{"conversionReviewVersions":\#(versions),"clientConfig":\#(client)}"#
        let conversion = #","conversion":{"strategy":"Webhook","webhook":\#(webhook)}"#
        #expect(try Self.errors(spec: conversion) == expected)
    }

    @Test(arguments: [
        (".status.conditions[-1:].type", []), (#".spec.a[?(@.b==\"c\")]..d"#, []), (".status[", []),
        (
            "status",
            [
                #"spec.additionalPrinterColumns[0].JSONPath: Invalid value: "status": must be a simple json path "#
                    + "starting with ."
            ]
        ),
    ])
    func columnsHaveAnyPath(_ path: String, _ expected: [String]) throws {
        let column = #"{"name":"State","type":"string","jsonPath":"\#(path)"}"#
        #expect(try Self.errors(version: #","additionalPrinterColumns":[\#(column)]"#) == expected)
    }

    @Test func valuesOfKubernetesTypesAreComparedAtOnce() throws {
        let rule = #"[{"rule":"cidr(self) == cidr(self).masked()"}]"#
        let range = #"{"type":"string","maxLength":48,"x-kubernetes-validations":\#(rule)}"#
        #expect(try Self.errors(schema: #","properties":{"range":\#(range)}"#).isEmpty)
    }
}
