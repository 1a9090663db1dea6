internal import Linux
internal import RPC

/// The CRI's ImageService on a router.
struct ImageCRIService: Sendable {
    let engine: RuntimeEngine

    private typealias Methods = CRI.ImageService

    func register(on router: GRPCRouter) {
        let engine = self.engine
        router.register(Methods.listImages) { request, _ in
            let wanted = request.filter.image.image
            let images = wanted.isEmpty ? try engine.images.list() : try engine.images.find(wanted).map { [$0] } ?? []
            return CRI.ListImagesResponse { $0.images = images.map(Self.message) }
        }
        router.register(Methods.imageStatus) { request, _ in
            // An unknown image is an empty answer, not an error.
            guard let image = try engine.images.find(request.image.image) else { return CRI.ImageStatusResponse() }
            let info = request.verbose ? try engine.verbose.info(of: image) : [:]
            return CRI.ImageStatusResponse {
                $0.image = Self.message(image)
                $0.info = info
            }
        }
        router.register(Methods.pullImage) { request, _ in
            let image = try await self.pull(request)
            return CRI.PullImageResponse { $0.imageRef = image.id.description }
        }
        router.register(Methods.removeImage) { request, _ in
            let name = request.image.image
            let layers = engine.records.layersInUse
            try await BlockingWork.run { try engine.images.remove(name, layersInUse: layers) }
            return CRI.RemoveImageResponse()
        }
        router.register(Methods.imageFsInfo) { _, _ in
            let usage = try await BlockingWork.run { try engine.images.usage() }
            let images = CRI.FilesystemUsage {
                $0.timestamp = engine.context.now
                $0.fsId = CRI.FilesystemIdentifier { $0.mountpoint = engine.context.paths.images }
                $0.usedBytes = CRI.UInt64Value { $0.value = usage.bytes }
                $0.inodesUsed = CRI.UInt64Value { $0.value = usage.inodes }
            }
            return CRI.ImageFsInfoResponse {
                $0.imageFilesystems = [images]
                $0.containerFilesystems = [images]
            }
        }
    }

    private func pull(_ request: CRI.PullImageRequest) async throws -> ImageRecord {
        let context = self.engine.context
        let name = request.image.image
        let settings = context.configuration.imagePeers
        let resolvesNames = request.image.annotations[ImagePeers.policyAnnotation] == "IfNotPresent"
        let peers = settings.map {
            PeerClient($0, resolvesNames: resolvesNames, clock: context.clock, logger: context.logger)
        }
        let image = try await self.engine.images.pull(
            name,
            from: RegistryHosts(directory: context.configuration.registryConfigPath),
            credentials: request.hasAuth ? RegistryCredentials(request.auth) : nil,
            peers: peers,
            logger: context.logger
        )
        if let summary = peers?.summary(of: name) { settings?.report(summary, request.sandboxConfig.metadata) }
        return image
    }

    private static func message(_ image: ImageRecord) -> CRI.Image {
        CRI.Image {
            $0.id = image.id.description
            $0.repoTags = image.tags
            $0.repoDigests = image.digests
            $0.size = UInt64(max(0, image.size))
            $0.pinned = image.isPinned
            $0.spec = CRI.ImageSpec { $0.image = image.id.description }
            // The kubelet uses this to check `runAsNonRoot`.
            switch ImageUser(image.user).user {
            case .number(let number)?: $0.uid = CRI.Int64Value { $0.value = number }
            case .name(let name)?: $0.username = name
            case nil: break
            }
        }
    }
}

extension RegistryCredentials {
    init?(_ auth: CRI.AuthConfig) {
        if !auth.registryToken.isEmpty {
            self = .token(auth.registryToken)
        } else if !auth.username.isEmpty, !auth.password.isEmpty {
            self = .basic(user: auth.username, password: auth.password)
        } else if !auth.identityToken.isEmpty {
            self = .identity(auth.identityToken)
        } else if let basic = RegistryCredentials(encoded: auth.auth) {
            self = basic
        } else {
            return nil
        }
    }
}
