import Core
import Documents
import KubernetesAPI
import Testing

struct ComponentPagesTests {
    private let pages = ComponentPages(
        name: "kubelet",
        paths: ["/metrics", "/configz"],
        flags: ProcessFlags(arguments: [
            "martlet", "up", "--a=1=2", "--b", "--a", "-3", "--token", "t", "--proxy=http://me:secret@host",
        ]),
        clock: SystemWallClock()
    )

    @Test(arguments: [nil, "*/*", "application/json, text/plain"])
    func flagsAreTextWithoutSecrets(_ accept: String?) throws {
        let text = try #require(self.pages.page(at: "/flagz", accept: accept)).text
        #expect(text.hasPrefix("\nkubelet flagz\nWarning: "))
        #expect(text.hasSuffix("\na=1=2,-3\nb=true\nproxy=CLASSIFIED\ntoken=CLASSIFIED\n"))
    }

    @Test(arguments: ["v1alpha1", "v1beta1"]) func statusIsAnObjectOnRequest(_ version: String) throws {
        let parameters = ";g=config.k8s.io;v=\(version);as=Statusz"
        let page = try #require(self.pages.page(at: "/statusz", accept: "application/json" + parameters))
        let status = try JSONParser.parse(page.text)
        #expect(status["apiVersion"]?.string == "config.k8s.io/\(version)")
        #expect(status["metadata"] == ["name": "kubelet"])
        #expect(status["paths"] == ["/configz", "/flagz", "/metrics"])
        #expect(page.fields.isEmpty == (version == "v1beta1"))
        let yaml = try #require(self.pages.page(at: "/statusz", accept: "application/yaml" + parameters))
        #expect(yaml.text.contains("kind: Statusz\n"))
    }

    @Test func otherFormsAndPathsAreRefused() {
        for accept in ["application/json", "application/json;g=config.k8s.io;v=v1beta1;as=Flagz"] {
            #expect(self.pages.page(at: "/statusz", accept: accept)?.status == 406)
        }
        #expect(self.pages.page(at: "/metrics", accept: nil) == nil)
    }
}
