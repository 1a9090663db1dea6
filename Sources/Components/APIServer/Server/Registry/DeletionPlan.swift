internal import APIRules
internal import Core
internal import KubernetesAPI

/// Decides what a deletion makes of an object: gone at once, marked, or left as it is.
enum DeletionPlan {
    static let orphanFinalizer = "orphan"
    static let foregroundFinalizer = "foregroundDeletion"

    /// True if deletion is already pending and the request does not shorten the grace period, making it a no-op.
    static func isPending(_ object: Message, request: DeletionRequest, strategy: ResourceStrategy) -> Bool {
        let meta = object.objectMeta
        guard strategy.isDeletedGracefully, meta.deletionTimestamp != nil,
            let pending = meta.deletionGracePeriodSeconds, pending > 0
        else { return false }
        return request.gracePeriodSeconds.map { Self.atLeastShortest($0) >= pending } ?? true
    }

    /// The change that a deletion makes to an object that is not `isPending`.
    static func change(
        _ object: Message,
        request: DeletionRequest,
        strategy: ResourceStrategy,
        now: Instant
    ) -> ResourceStorage.Change {
        if let namespace = object.as(CoreV1.Namespace.self) {
            return Self.change(
                namespace,
                finalizers: Self.finalizers(of: namespace.metadata, request: request, strategy: strategy),
                now: now
            )
        }
        var object = object
        if var definition = object.as(APIExtensionsV1.CustomResourceDefinition.self) {
            DefinitionStatus.markForDeletion(&definition, now: now)
            object = definition.underlying
        }
        var meta = object.objectMeta
        meta.finalizers = Self.finalizers(of: meta, request: request, strategy: strategy)
        Self.mark(&meta, grace: Self.gracePeriod(of: object, request: request, strategy: strategy) ?? 0, now: now)
        var marked = object
        marked.objectMeta = meta
        // For gracefully deleted kinds, watchers first see an update that ends the grace period.
        let isTold = !strategy.isDeletedGracefully || Self.isOver(object, strategy)
        return isTold && meta.deletionGracePeriodSeconds == 0 && meta.finalizers.isEmpty ? .delete : .write(marked)
    }

    /// True if the object's grace period is over and it has no finalizers.
    static func isOver(_ object: Message, _ strategy: ResourceStrategy) -> Bool {
        let meta = object.objectMeta
        return strategy.isDeletedGracefully && meta.deletionTimestamp != nil
            && (meta.deletionGracePeriodSeconds ?? 0) == 0 && meta.finalizers.isEmpty
    }

    /// Begins a deletion, or shortens its grace period to `grace` seconds.
    static func mark(_ meta: inout MetaV1.ObjectMeta, grace: Int64, now: Instant) {
        if let end = meta.deletionTimestamp?.instant {
            guard let pending = meta.deletionGracePeriodSeconds, pending > 0 else {
                meta.deletionTimestamp = MetaV1.Time(min(end, now))
                meta.deletionGracePeriodSeconds = 0
                return
            }
            // A shorter grace period counts from the start of the longer one, but does not end in the past. If it is
            // over already, a second remains, so that it is still the kubelet that removes the pod.
            let sooner = end - .seconds(pending) + .seconds(grace)
            meta.deletionTimestamp = MetaV1.Time(max(sooner, now))
            meta.deletionGracePeriodSeconds = sooner < now ? min(grace, 1) : grace
        } else {
            meta.deletionTimestamp = MetaV1.Time(now + .seconds(grace))
            meta.deletionGracePeriodSeconds = grace
            // A deletion changes the desired state. Kinds without a generation do not get one.
            if meta.generation > 0 { meta.generation = meta.generation.plus(1) }
        }
    }

    /// Returns the grace period in seconds. Only pods have one, and it is 0 unless a kubelet may be running the pod.
    /// Returns nil for kinds that are deleted at once.
    static func gracePeriod(of object: Message, request: DeletionRequest, strategy: ResourceStrategy) -> Int64? {
        guard strategy.isDeletedGracefully, let pod = object.as(CoreV1.Pod.self) else { return nil }
        if pod.metadata.deletionTimestamp != nil, let wanted = request.gracePeriodSeconds {
            return Self.atLeastShortest(wanted)
        }
        let isIdle = pod.spec.nodeName.isEmpty || pod.status.hasTerminalPhase
        return isIdle
            ? 0 : Self.atLeastShortest(request.gracePeriodSeconds ?? pod.spec.terminationGracePeriodSeconds ?? 0)
    }

    /// Turns a negative grace period into the shortest nonzero one, one second.
    private static func atLeastShortest(_ seconds: Int64) -> Int64 { seconds < 0 ? 1 : seconds }

    /// The finalizers by which the garbage collector deals with the object's dependents.
    private static func finalizers(
        of meta: MetaV1.ObjectMeta,
        request: DeletionRequest,
        strategy: ResourceStrategy
    ) -> [String] {
        guard let standard = strategy.defaultPropagation else { return meta.finalizers }
        let held =
            meta.finalizers.contains(Self.orphanFinalizer)
            ? MetaV1.DeletionPropagation.orphan
            : meta.finalizers.contains(Self.foregroundFinalizer) ? .foreground : nil
        let asked = request.orphansDependents.map { $0 ? MetaV1.DeletionPropagation.orphan : .background }
        let policy = asked ?? request.propagation ?? held ?? standard
        var finalizers = meta.finalizers.filter { $0 != Self.orphanFinalizer && $0 != Self.foregroundFinalizer }
        switch policy {
        case .orphan: finalizers.append(Self.orphanFinalizer)
        case .foreground: finalizers.append(Self.foregroundFinalizer)
        default: break
        }
        return finalizers
    }

    /// Returns the change for a namespace. It is deleted only once the namespace controller has emptied it and removed
    /// its finalizer.
    private static func change(_ namespace: CoreV1.Namespace, finalizers: [String], now: Instant)
        -> ResourceStorage.Change
    {
        var namespace = namespace
        if namespace.metadata.deletionTimestamp != nil {
            let isHeld = !namespace.spec.finalizers.isEmpty || !namespace.metadata.finalizers.isEmpty
            return isHeld ? .none : .delete
        }
        namespace.metadata.finalizers = finalizers
        if namespace.spec.finalizers.isEmpty, namespace.metadata.finalizers.isEmpty { return .delete }
        namespace.metadata.deletionTimestamp = MetaV1.Time(now)
        namespace.status.phase = .terminating
        return .write(namespace.underlying)
    }
}
