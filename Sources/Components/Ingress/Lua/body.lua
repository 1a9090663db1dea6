-- The filter that counts a request body of unknown length. It passes on nothing beyond `txn.body_max`, and then fails.

-- A client that is cut off while it sends often misses the answer, so this many further bytes are read and dropped.
local DROPPED_MAX = 64 * 1024 * 1024

local Limit = {id = "body limit", flags = filter.FLT_CFG_FL_HTX}
Limit.__index = Limit
function Limit.new() return setmetatable({}, Limit) end

function Limit:http_headers(txn, message)
    if message:is_resp() then return end
    -- HAProxy counts the end of a chunked body as one byte.
    self.room = txn:get_var("txn.body_max") + 1
    filter.register_data_filter(self, message.channel)
end

-- HAProxy takes what this returns for a number of bytes, even `filter.ERROR`. So only `http_end` can fail.
function Limit:http_payload(txn, message)
    self.room = self.room - message:input()
    if self.room >= 0 then return end
    txn:set_var("txn.too_large", 1)
    message:remove()
    if self.room < -DROPPED_MAX then txn:done(txn:reply{status = 413}) end
end

function Limit:http_end(_, message)
    if not message:is_resp() and self.room < 0 then return filter.ERROR end
end

core.register_filter("limit_body", Limit, function(class) return class end)
