internal import CEmbedded

/// A script for what HAProxy cannot do by itself, from the folder `Lua`.
struct LuaScript {
    static let mirror = LuaScript(file: "mirror.lua", text: String(cString: martlet_mirror_lua))
    static let request = LuaScript(file: "request.lua", text: String(cString: martlet_request_lua))
    static let body = LuaScript(file: "body.lua", text: String(cString: martlet_body_lua))
    static let all = [Self.mirror, Self.request, Self.body]

    /// The header field in which mirrors and subrequests name their backend to the inner frontend.
    static let backendHeader = "x-martlet-mirror"
    /// The number of cookies that an authentication service can set.
    static let cookiesMax = 8

    let file: String
    let text: String
}
