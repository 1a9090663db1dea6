/// The kubelet's own service, by which device plugins make themselves known. Declared here and not in Protos/, since
/// the name of its method is a keyword of C.
enum RegistrationService {
    static let register = RPCMethod<DevicePluginAPI.RegisterRequest, DevicePluginAPI.Empty>(
        service: "v1beta1.Registration",
        name: "Register",
        clientStreaming: false,
        serverStreaming: false
    )
}
