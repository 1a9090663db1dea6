import Glibc
import KubernetesClient

let namespace = CommandLine.arguments.dropFirst().first
do {
    for try await event in try KubernetesClient().watch(CoreV1.Pod.self, namespace: namespace) {
        print(event.type, ObjectKey(event.object.metadata), event.object.status.phase)
        fflush(nil)
    }
} catch {
    print("error:", error)
    exit(1)
}
