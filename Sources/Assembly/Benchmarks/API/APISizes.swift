internal import ArgumentParser

/// The flags that set the size of the API server benchmark's rows.
struct APISizes: ParsableArguments {
    @Option(help: "Seconds for each round of a row on each server.") var seconds = 2.0
    @Option(help: "Number of custom resources or Deployments in each list.") var objects = 1_000
    @Option(help: "Number of 4 KiB pods in each list.") var pods = 10_000
    @Option(help: "Number of 100 KB ConfigMaps in the large list.") var large = 1_000
    @Option(help: "Number of events for 200 watchers; a crowd gets as many deliveries.") var events = 500
    @Option(help: "Number of watchers in a crowd.") var crowd = 5_000

    func validate() throws {
        let counts = [self.objects, self.pods, self.large, self.events, self.crowd]
        guard (0.001...120).contains(self.seconds), counts.allSatisfy((1...1_000_000).contains) else {
            throw ValidationError("--seconds must be from 0.001 to 120, and each size from 1 to 1000000")
        }
    }
}
