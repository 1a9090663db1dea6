internal import Linux

extension TaskService {
    func create(_ request: ShimTask.CreateTaskRequest, _ answer: @escaping Answer<ShimTask.CreateTaskResponse>) {
        do throws(TaskError) {
            guard self.containers[request.id] == nil else {
                throw TaskError(.alreadyExists, "container \(request.id) already exists")
            }
            guard request.checkpoint.isEmpty else { throw TaskError(.unimplemented, "restore is not supported") }
            let container = try self.makeContainer(request)
            try self.start(creationOf: container, answer)
        } catch {
            answer(.failure(error))
        }
    }

    private func makeContainer(_ request: ShimTask.CreateTaskRequest) throws(TaskError) -> TaskContainer {
        let plan = try StreamPlan(
            input: request.stdin,
            output: request.stdout,
            error: request.stderr,
            terminal: request.terminal
        )
        let target = request.bundle + "/rootfs"
        return TaskContainer(
            id: request.id,
            bundle: request.bundle,
            runtime: try self.runtime(request),
            root: RootFilesystem(
                mounts: request.rootfs.map {
                    Mount(source: $0.source, target: target, type: $0.type, options: $0.options)
                },
                target: target
            ),
            initial: TaskProcess(
                containerID: request.id,
                execID: "",
                plan: plan,
                names: (request.stdin, request.stdout, request.stderr)
            )
        )
    }

    private func runtime(_ request: ShimTask.CreateTaskRequest) throws(TaskError) -> OCIRuntime {
        var runtime = try OCIRuntime(try ShimOptions(request.options), namespace: self.namespace)
        let configuration = (try? Files.read(request.bundle + "/config.json")) ?? []
        // If the pod's parent is a slice, containerd uses systemd's form of cgroup path, but may not set the option.
        if BundleConfiguration.hasSystemdCgroup(in: configuration) { runtime.systemdCgroup = true }
        runtime.hasOwnUsers = BundleConfiguration.mapsUsers(in: configuration)
        return runtime
    }

    private func start(
        creationOf container: TaskContainer,
        _ answer: @escaping Answer<ShimTask.CreateTaskResponse>
    ) throws(TaskError) {
        let process = container.initial
        let pidPath = container.path(process, "pid")
        do throws(SyscallError) {
            try container.runtime.record(in: container.bundle)
            try container.root.mountAll()
            process.streams = try ProcessStreams(
                process.plan,
                loop: self.loop,
                consolePath: container.path(process, "console")
            )
        } catch {
            container.root.unmountAll()
            throw TaskError(.failedPrecondition, error.description)
        }
        process.streams?.discardOutput()
        var arguments = ["create", "--bundle", container.bundle, "--pid-file", pidPath]
        if let console = process.streams?.console { arguments += ["--console-socket", console.name] }
        var child = container.runtime.call(arguments + [container.id], bundle: container.bundle)
        child.standard = process.streams?.standard ?? (nil, nil, nil)
        self.containers[container.id] = container
        do throws(TaskError) {
            try self.call(child) { [unowned self] status in
                self.created(container, status: status, pidPath: pidPath, answer: answer)
            }
        } catch {
            self.forget(container)
            throw error
        }
    }

    private func created(
        _ container: TaskContainer,
        status: Int32,
        pidPath: String,
        answer: @escaping Answer<ShimTask.CreateTaskResponse>
    ) {
        do throws(TaskError) {
            guard status == 0 else { throw self.failure("create", status: status, container: container) }
            let pid = try self.pid(at: pidPath)
            self.adoptInitial(container, pid: pid)
            do throws(SyscallError) {
                try container.initial.streams?.started()
            } catch {
                throw TaskError(.internal, error.description)
            }
            answer(.success(ShimTask.CreateTaskResponse { $0.pid = UInt32(pid) }))
        } catch {
            self.discard(container) { answer(.failure(error)) }
        }
    }

    private func adoptInitial(_ container: TaskContainer, pid: Int32) {
        container.initial.advance(to: .created(pid: pid))
        container.group = ControlGroup(ofProcess: pid)
        if OCIRuntime.lacksCgroups { container.mounts = ContainerMounts(ofProcess: pid) }
        self.adopt(container.initial, pid: pid)
        self.publisher.publish(
            "/tasks/create",
            ContainerdEvents.TaskCreate {
                $0.containerId = container.id
                $0.bundle = container.bundle
                $0.pid = UInt32(pid)
            }
        )
    }

    /// Rolls back a creation that failed half-way, deleting whatever the OCI runtime left.
    private func discard(_ container: TaskContainer, _ done: @escaping () -> Void) {
        let child = container.runtime.call(["delete", "--force", container.id], bundle: container.bundle)
        do throws(TaskError) {
            try self.call(child) { [unowned self] _ in
                self.forget(container)
                done()
            }
        } catch {
            self.forget(container)
            done()
        }
    }

    /// Closes a container's streams, unmounts its root and removes it from the table.
    func forget(_ container: TaskContainer) {
        container.closeStreams()
        container.root.unmountAll()
        self.containers[container.id] = nil
    }

    /// The error that the OCI runtime reported for a failed call.
    func failure(_ command: String, status: Int32, container: TaskContainer) -> TaskError {
        let places = [container.bundle, container.runtime.root]
        return TaskError(
            ofOCIRuntime: command,
            status: status,
            said: OCIRuntime.lastError(container.bundle),
            isDiskFull: places.contains { (try? LinuxSystemCalls().usage(ofFileSystemAt: $0))?.isFull == true }
        )
    }
}
