import Documents
import Testing

@testable import CommandLineTool

/// What `describe` says of kinds that it knows nothing special about.
struct GeneralDescriptionTests {
    @Test(arguments: [
        ("creationTimestamp", "Creation Timestamp"), ("uid", "UID"), ("apiVersion", "API Version"),
        ("listKind", "List Kind"), ("openAPIV3Schema", "openAPIV3Schema"), ("hostIP", "Host IP"),
        ("HTTPGet", "HTTPGet"), ("podCIDRs", "Pod CIDRs"), ("$patch", "$patch"), ("a-b", "A - B"), ("", ""),
    ])
    func titlesAreMadeOfFieldNames(field: String, title: String) {
        #expect(GeneralDescription.title(field) == title)
    }

    @Test func describesACustomResourceAsKubectlDoes() {
        let widget: JSONValue = [
            "kind": "Widget", "apiVersion": "example.org/v1",
            "metadata": [
                "name": "one", "namespace": "default", "generation": 7, "labels": ["a": "b"],
                "annotations": ["a": "b"], "managedFields": [["manager": "x"]],
            ],
            "spec": ["size": 1, "label": "plain", "on": true, "parts": ["x", ["name": "y"]], "none": nil],
        ]
        #expect(
            GeneralDescription(object: widget).text([]) == """
                Name:         one
                Namespace:    default
                Labels:       a=b
                Annotations:  a: b
                API Version:  example.org/v1
                Kind:         Widget
                Metadata:
                  Generation:  7
                Spec:
                  Label:  plain
                  None:   <nil>
                  On:     true
                  Parts:
                    x
                    Name:  y
                  Size:    1
                Events:    <none>

                """
        )
    }
}
