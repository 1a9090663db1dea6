-- The action that mirrors requests.
--
-- It sends a copy to a frontend of the same process, which takes the backend from a header field. The request does not
-- wait for it. No copy is made of a body that does not fit into HAProxy's buffer, nor while too many are under way.

local pending = 0
local dropped = {["content-length"] = true, ["transfer-encoding"] = true, connection = true, expect = true,
    upgrade = true, ["x-martlet-mirror"] = true}
core.register_action("mirror", {"http-req"}, function(txn, address, backend)
    local body = txn.sf:req_body()
    if pending >= 256 or #body ~= txn.f:req_body_size() or #body > 12000 then return end
    local lines = {txn.sf:method() .. " " .. txn.sf:pathq() .. " HTTP/1.1", "x-martlet-mirror: " .. backend}
    for name, values in pairs(txn.http:req_get_headers()) do
        for index = 0, dropped[name] and -1 or #values do lines[#lines + 1] = name .. ": " .. values[index] end
    end
    lines[#lines + 1] = "connection: close\r\ncontent-length: " .. #body .. "\r\n\r\n" .. body
    pending = pending + 1
    core.register_task(function()
        pcall(function()
            local socket = core.tcp()
            socket:settimeout(5)
            if socket:connect(address) and socket:send(table.concat(lines, "\r\n")) then socket:receive() end
            socket:close()
        end)
        pending = pending - 1
    end)
end, 2)
