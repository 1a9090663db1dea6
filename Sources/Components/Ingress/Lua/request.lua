-- The actions for subrequests, and for the password hashes of `htpasswd`.
--
-- The actions that authenticate only set variables, and HAProxy's rules refuse a request that lacks them. An error in
-- the script therefore lets nobody in.

local framing = {["content-length"] = true, ["transfer-encoding"] = true, connection = true, expect = true,
    upgrade = true, te = true, ["keep-alive"] = true, ["x-martlet-mirror"] = true}

local function read_body(socket, fields)
    local body, limit = "", 48 * 1024
    if fields["content-length"] then
        local size = tonumber(fields["content-length"][1])
        assert(size <= limit)
        return size == 0 and "" or assert(socket:receive(size))
    end
    while fields["transfer-encoding"] do
        local size = tonumber(socket:receive():match("^%x+"), 16)
        if size == 0 then return body end
        assert(size <= limit - #body)
        body = body .. socket:receive(size + 2):sub(1, size)
    end
    -- A longer read would lose its bytes when the connection ends.
    local bytes = {}
    for byte in function() return socket:receive(1) end do
        assert(#bytes < limit)
        bytes[#bytes + 1] = byte
    end
    return table.concat(bytes)
end

local function exchange(socket, head, wants_body)
    assert(socket:send(head))
    -- Interim responses restart the timeout, so only two are accepted.
    for _ = 1, 3 do
        local status, fields = math.tointeger(tonumber(socket:receive():match("^%S+ (%d+)"))), {}
        for name, value in function() return socket:receive():match("^([^:]+): ?(.*)") end do
            fields[name] = fields[name] or {}
            table.insert(fields[name], value)
        end
        if status >= 200 then return status, fields, wants_body and read_body(socket, fields) end
    end
end

-- The variable `txn.subrequest` holds the request line, and the fields that replace the client's, one a line.
local function ask(txn, address, backend, inherited, wants_body)
    local start, own = txn:get_var("txn.subrequest"):match("^([^\n]*)(.*)")
    local lines, replaced = {start .. " HTTP/1.1", "x-martlet-mirror: " .. backend}, {}
    for name, value in own:gmatch("\n([^:]+):([^\n]*)") do replaced[name] = value end
    for name, value in pairs(replaced) do
        if value ~= "" and not framing[name] then lines[#lines + 1] = name .. ": " .. value end
    end
    for line, name in inherited:gmatch("(([^:\r\n]+):[^\r]*)") do
        if not framing[name] and not replaced[name:gsub("[_.]", "-")] then lines[#lines + 1] = line end
    end
    lines[#lines + 1] = "connection: close\r\n\r\n"
    local socket = core.tcp()
    socket:settimeout(70)
    if not socket:connect(address) then return end
    local done, status, fields, body = pcall(exchange, socket, table.concat(lines, "\r\n"), wants_body)
    socket:close()
    if done then return status, fields, body end
end

core.register_action("authenticate", {"http-req"}, function(txn, address, backend, copied)
    local status, fields = ask(txn, address, backend, txn.sf:req_hdrs())
    if not status then return end
    local number = 0
    for name in copied:gmatch("[^,]+") do
        if fields[name] then txn:set_var("txn.copied" .. number, table.concat(fields[name], ", ")) end
        number = number + 1
    end
    for index, cookie in ipairs(fields["set-cookie"] or {}) do txn:set_var("txn.cookie" .. index, cookie) end
    txn:set_var("txn.verdict", status)
end, 3)

core.register_action("error_page", {"http-req", "http-res"}, function(txn, address, backend)
    local status, fields, body = ask(txn, address, backend, "", true)
    if not status then return end
    for name in pairs(framing) do fields[name] = nil end
    txn:done(txn:reply({status = status, headers = fields, body = body}))
end, 2)

-- This is MD5-crypt with Apache's prefix, and the default of `htpasswd`.
local function apr1(txn, password, salt)
    local function md5(text) return txn.c:digest(text, "md5") end
    local text = password .. "$apr1$" .. salt .. md5(password .. salt .. password):rep(16):sub(1, #password)
    local bits = #password
    while bits > 0 do text, bits = text .. (bits & 1 == 1 and "\0" or password:sub(1, 1)), bits >> 1 end
    local sum = md5(text)
    for round = 0, 999 do
        local middle = (round % 3 > 0 and salt or "") .. (round % 7 > 0 and password or "")
        sum = md5(round & 1 == 1 and password .. middle .. sum or sum .. middle .. password)
    end
    local digits, hash = "./0123456789ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz", ""
    for _, places in ipairs({{1, 7, 13}, {2, 8, 14}, {3, 9, 15}, {4, 10, 16}, {5, 11, 6}, {12}}) do
        local number = 0
        for _, place in ipairs(places) do number = number << 8 | sum:byte(place) end
        for _ = 0, #places do hash, number = hash .. string.char(digits:byte(number % 64 + 1)), number >> 6 end
    end
    return "$apr1$" .. salt .. "$" .. hash
end

local function matches(txn, password, hash, userlist)
    local salt = hash:match("^%$apr1%$([^$]*)")
    if salt then return hash == apr1(txn, password, salt) end
    if hash:sub(1, 1) ~= "{" then return txn.sf:http_auth(userlist) == "1" end
    return hash == "{PLAIN}" .. password or hash == "{SHA}" .. txn.c:base64(txn.c:sha1(password))
end

-- Hashing blocks the thread. One namespace may take a tenth of its time, and the busy ones together a third.
local busy_until = {}
local function matches_within_budget(txn, password, hash, userlist, namespace)
    local now, start = core.now().sec, os.clock()
    local own, all = busy_until[namespace] or 0, busy_until["*"] or 0
    if own > now + 5 or own > now + 1 and all > now + 5 then return false end
    local result = matches(txn, password, hash, userlist)
    for name, factor in pairs({[namespace] = 10, ["*"] = 3}) do
        busy_until[name] = math.max(busy_until[name] or 0, now) + factor * (os.clock() - start)
    end
    return result
end

-- A digest of the right password for each hash, because hashes are slow by design.
local known = {}
core.register_action("check_password", {"http-req"}, function(txn, userlist, namespace)
    local hash, password = txn:get_var("txn.hash"), txn.sf:http_auth_pass()
    if not hash or #password > 256 then return end
    local digest = txn.c:digest(hash .. password, "sha256")
    if known[hash] ~= digest and matches_within_budget(txn, password, hash, userlist, namespace) then
        known[hash] = digest
    end
    if known[hash] == digest then txn:set_var("txn.authenticated", 1) end
end, 2)
