-- The filter that counts a request body of unknown length, and fails once it exceeds `txn.body_max`.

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
