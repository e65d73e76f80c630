-- What a room does: attendees with a cart refresh the page, and their phones ask for compression. returning.lua fills these carts.
local attendees = 256
local threads, turn, requests = 0, 0, {}

function setup(thread)
  thread:set("number", threads)
  threads = threads + 1
end

function init()
  for attendee = 1, attendees do
    local cookie = string.format("cart=%024x%08x", number, attendee)
    requests[attendee] = wrk.format("GET", "/", { ["Cookie"] = cookie, ["Accept-Encoding"] = "gzip, deflate" })
  end
end

function request()
  turn = turn % #requests + 1
  return requests[turn]
end

done = require("summary")
