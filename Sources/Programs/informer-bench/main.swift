import Glibc
import KubernetesClient

// The Swift side of `make bench NAME=client`: an informer on all pods, which prints their number once it has synced and
// again for each line of its input. It uses only what the library offers to everybody.
let informers = SharedInformers(client: try KubernetesClient())
let pods = try informers.informer(CoreV1.Pod.self)
await withThrowingTaskGroup(of: Void.self) { group in
    group.addTask { [informers] in try await informers.run() }
    await informers.waitForSync()
    repeat {
        print(pods.count)
        fflush(nil)
    } while readLine() != nil
    group.cancelAll()
}
