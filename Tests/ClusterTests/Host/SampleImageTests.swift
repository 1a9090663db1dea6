import Testing

@testable import Lifecycle
@testable import Reporting

/// The program from which the sample's image is made.
struct SampleImageTests {
    @Test func aProgramThatNeedsSharedLibrariesIsRefused() throws {
        #expect(try !SampleImage.staticProgram(at: "/bin/busybox").isEmpty)
        let error = #expect(throws: BootstrapError.self) { try SampleImage.staticProgram(at: "/bin/ls") }
        #expect(error?.message.hasSuffix("run `apt install busybox-static`") == true)
    }
}
