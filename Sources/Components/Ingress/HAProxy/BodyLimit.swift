/// The limit on the size of request bodies.
///
/// A body without `Content-Length` must be counted while it passes, for which HAProxy needs a Lua filter. A filter
/// doubles the cost of every request of its backend, so such requests go to a copy of the backend that has it.
enum BodyLimit {
    static let scriptFile = "body.lua"
    /// The map from the names of backends to those of their counting copies.
    static let mapFile = "counting.map"

    private static let isUnsizedStream = "{ fc_http_major 2 } !{ req.fhdr(content-length) -m found }"

    /// The rule of a frontend that chooses the copy.
    static let diversion =
        "http-request set-var(txn.route) var(txn.route),map_str(\(Self.mapFile)) "
        + "if { req.fhdr(transfer-encoding) -m found } || \(Self.isUnsizedStream) !METH_GET"

    /// The lines that only the copy has. HAProxy answers 400 when a filter fails.
    static let counting = [
        "filter lua.limit_body", "http-error status 400",
        "http-after-response set-status 413 if { var(txn.too_large) -m found }",
    ]

    /// Returns the `http-request` rules of both backends.
    static func rules(bytesMax: Int) -> [String] {
        let size = min(bytesMax, 1 << 60)
        return [
            // `req.hdr_val` has only 32 bits.
            "deny deny_status 413 if { req.fhdr(content-length) -m int gt \(size) }",
            "set-var(txn.body_max) int(\(size))",
            // In HTTP/2 no header field tells whether a GET has a body. One without does not wait.
            "wait-for-body time 10s at-least 1 if \(Self.isUnsizedStream) METH_GET",
            "return status 411 if \(Self.isUnsizedStream) METH_GET { req.body_size gt 0 }",
        ]
    }

    static let script = """
        local Limit = {id = "body limit", flags = filter.FLT_CFG_FL_HTX}
        Limit.__index = Limit
        function Limit.new() return setmetatable({}, Limit) end

        function Limit:http_headers(txn, message)
            if message:is_resp() then return end
            -- HAProxy counts the end of a chunked body as one byte.
            self.room = txn:get_var("txn.body_max") + 1
            filter.register_data_filter(self, message.channel)
        end

        function Limit:http_payload(txn, message)
            self.room = self.room - message:input()
            if self.room >= 0 then return end
            txn:set_var("txn.too_large", 1)
            return filter.ERROR
        end

        core.register_filter("limit_body", Limit, function(class) return class end)

        """
}
