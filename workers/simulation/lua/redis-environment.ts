/**
 * The Lua chunk that builds the globals of a Redis script. It receives the host's functions, and
 * returns the function that runs a request.
 */
export const redisEnvironmentSource = String.raw`
local host = ...
local env = {}
for name in ([[_VERSION assert collectgarbage coroutine error gcinfo getmetatable ipairs math next
  pairs rawequal rawget rawset select setmetatable string table tonumber tostring type unpack
  xpcall]]):gmatch('%S+') do
  env[name] = _G[name]
end

local function refuse(name) error(host.refuse(name), 3) end
local function library(name, members)
  env[name] = setmetatable(members, { __index = function(_, key) refuse(name .. '.' .. key) end })
end
for _, name in ipairs({ 'cmsgpack', 'struct', 'os' }) do library(name, {}) end
for _, name in ipairs({ 'load', 'loadstring' }) do env[name] = function() refuse(name) end end

local function unwrapError(ok, ...)
  local problem = ...
  if not ok and type(problem) == 'table' and problem.err then return false, problem.err end
  return ok, ...
end
function env.pcall(...) return unwrapError(pcall(...)) end

library('redis', {
  call = host.call,
  pcall = host.pcall,
  sha1hex = host.sha1hex,
  status_reply = function(text) return { ok = text } end,
  error_reply = function(text)
    text = text:gsub('^%-', '')
    return { err = text:find(' ') and text or 'ERR ' .. text }
  end,
  replicate_commands = function() return true end,
  log = function() host.refuse('redis.log') end,
  LOG_DEBUG = 0, LOG_VERBOSE = 1, LOG_NOTICE = 2, LOG_WARNING = 3,
})
library('bit', host.bit)

local escapes = { ['"'] = '"', ['\\'] = '\\', ['/'] = '/', ['\b'] = 'b', ['\f'] = 'f',
  ['\n'] = 'n', ['\r'] = 'r', ['\t'] = 't' }
local function escape(character)
  return '\\' .. (escapes[character] or ('u%04x'):format(character:byte()))
end
local function measureArray(value)
  local last, count = 0, 0
  for key in pairs(value) do
    if type(key) ~= 'number' or key < 1 or key % 1 ~= 0 then return 0 end
    last, count = math.max(last, key), count + 1
  end
  if last > 10 and last > 2 * count then error('Cannot serialise table: excessively sparse array', 0) end
  return last
end
local function encode(value)
  local kind = type(value)
  if value == nil or value == host.null then return 'null' end
  if kind == 'string' then return '"' .. value:gsub('[%c"\\/]', escape) .. '"' end
  if kind == 'number' and value - value ~= 0 then error('Cannot serialise number: must not be NaN or Inf', 0) end
  if kind == 'number' or kind == 'boolean' then return tostring(value) end
  if kind ~= 'table' then error('Cannot serialise ' .. kind .. ': type not supported', 0) end
  local parts = {}
  for index = 1, measureArray(value) do parts[index] = encode(value[index]) end
  if #parts > 0 then return '[' .. table.concat(parts, ',') .. ']' end
  for key, field in pairs(value) do parts[#parts + 1] = encode(key .. '') .. ':' .. encode(field) end
  return '{' .. table.concat(parts, ',') .. '}'
end
library('cjson', { encode = encode, decode = host.decodeJson, null = host.null })

-- A C long has 32 bits in WebAssembly, so a timestamp would overflow %d and %x.
local format = string.format
function string.format(template, ...)
  local values, index = { ... }, 0
  template = string.gsub(template, '%%([-+ #%d.]*)(.)', function(flags, conversion)
    if conversion == '%' then return end
    index = index + 1
    local number = conversion:find('[diuoxX]') and tonumber(values[index])
    if not number or (number >= 0 and number < 2 ^ 31) then return end
    values[index] = host.formatInteger(number, flags, conversion)
    return '%s'
  end)
  return format(template, unpack(values, 1, select('#', ...)))
end
function env.tonumber(text, base)
  local number = tonumber(text, base)
  if not number or (base or 10) == 10 or number < 2 ^ 32 - 1 then return number end
  return host.parseInteger(text, base)
end

setmetatable(env, { __index = function(_, name)
  error("Script attempted to access nonexistent global variable '" .. tostring(name) .. "'", 2)
end })
env._G = setmetatable({}, {
  __index = env,
  __newindex = function() error('Attempt to modify a readonly table', 2) end,
})

local function findScriptLine()
  for level = 2, 20 do
    local frame = debug.getinfo(level, 'Sl')
    if frame and frame.source == '@user_script' then return frame.currentline end
  end
  return 1
end

return function(request)
  local script, problem = loadstring(' ' .. request.source, '@user_script')
  if not script then return { err = 'ERR Error compiling script (new function): ' .. problem } end
  if not request.executes then return end
  env.KEYS, env.ARGV = request.keys, request.args
  math.randomseed(request.seed)
  local ok, result = xpcall(setfenv(script, env._G), function(problem)
    local text = type(problem) == 'table' and problem.err or 'ERR ' .. tostring(problem)
    return format('%s script: %s, on @user_script:%d.', text, host.sha1hex(request.source), findScriptLine())
  end)
  if ok then return result end
  return { err = result }
end
`
