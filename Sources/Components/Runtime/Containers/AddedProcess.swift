internal import Linux
internal import RPC

/// A process that is run in a container beside its first one, through the pod's shim.
struct AddedProcess: Sendable {
    /// The targets of the process's standard streams; empty: not connected.
    struct Streams: Sendable {
        var input = ""
        var output = ""
        var error = ""
        var terminal = false
    }

    let shim: TTRPCClient
    let containerID: String
    let id: String

    /// Registers the process with the shim, without starting it. `description` is an OCI process specification.
    func create(_ description: [UInt8], _ streams: Streams) async throws {
        _ = try await self.shim.call(
            ShimTask.TaskService.exec,
            ShimTask.ExecProcessRequest {
                $0.id = self.containerID
                $0.execId = self.id
                $0.terminal = streams.terminal
                $0.stdin = streams.input
                $0.stdout = streams.output
                $0.stderr = streams.error
                $0.spec = Google.AnyValue {
                    $0.typeUrl = "types.containerd.io/opencontainers/runtime-spec/1/Process"
                    $0.value = description
                }
            }
        )
    }

    func start() async throws {
        let request = ShimTask.StartRequest {
            $0.id = self.containerID
            $0.execId = self.id
        }
        _ = try await self.shim.call(ShimTask.TaskService.start, request)
    }

    /// Waits for the process to exit, and returns its exit status.
    func wait(timeout: Duration? = nil) async throws -> Int32 {
        let request = ShimTask.WaitRequest {
            $0.id = self.containerID
            $0.execId = self.id
        }
        let response = try await self.shim.call(ShimTask.TaskService.wait, request, timeout: timeout)
        return Int32(bitPattern: response.exitStatus)
    }

    /// Kills the process, whatever state it is in.
    /// - Returns: its exit status if it had already exited by itself.
    func end() async -> Int32? {
        // One that is still being started cannot be killed yet, and a shim may be slow.
        for _ in 0..<10 {
            await self.kill()
            do {
                let status = try await self.wait(timeout: .seconds(1))
                return status == 128 + Signal.kill ? nil : status
            } catch let error as GRPCStatus where error.code == .deadlineExceeded {
                continue
            } catch {
                return nil
            }
        }
        return nil
    }

    private func kill() async {
        let request = ShimTask.KillRequest {
            $0.id = self.containerID
            $0.execId = self.id
            $0.signal = UInt32(Signal.kill)
        }
        _ = try? await self.shim.call(ShimTask.TaskService.kill, request, timeout: .seconds(10))
    }

    func resize(columns: UInt16, rows: UInt16) async {
        let request = ShimTask.ResizePtyRequest {
            $0.id = self.containerID
            $0.execId = self.id
            $0.width = UInt32(columns)
            $0.height = UInt32(rows)
        }
        // Errors are ignored, because a process that has exited needs no resize.
        _ = try? await self.shim.call(ShimTask.TaskService.resizePty, request, timeout: .seconds(10))
    }

    /// Closes the process's stdin.
    func closeInput() async {
        let request = ShimTask.CloseIORequest {
            $0.id = self.containerID
            $0.execId = self.id
            $0.stdin = true
        }
        _ = try? await self.shim.call(ShimTask.TaskService.closeIO, request, timeout: .seconds(10))
    }

    /// Deletes the process from the shim, once it has exited or if it was never started.
    func delete() async {
        let request = ShimTask.DeleteRequest {
            $0.id = self.containerID
            $0.execId = self.id
        }
        _ = try? await self.shim.call(ShimTask.TaskService.delete, request, timeout: .seconds(10))
    }
}
