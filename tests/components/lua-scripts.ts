/** Scripts whose replies are compared with those of Redis. `ARGV[1]` is a timestamp. */

const numbers = `3.99; -3.99; 10 / 2; 7 / 2; 1 / 3; 0.1 + 0.2; -7 % 3; 5.5 % 2; 2 ^ 31; 2 ^ 32 + 1; 2 ^ 52;
  1e14; 1e15; 0.00001; 1.5e-9; 0.00012345678; 123456.789012345; ARGV[1] + 0; ARGV[1] * 1000 + 1;
  ARGV[1] / 1000; -ARGV[1]; math.floor(ARGV[1] / 7); math.ceil(2.1); math.pow(2, 40); math.fmod(-7, 3);
  tonumber('0x10'); tonumber('1e3'); tonumber('ffffffffff', 16); bit.band(ARGV[1], 255); bit.lshift(1, 31)`

export const luaScripts: readonly string[] = [
  ...numbers.split(';').map(
    (number) => `local n = ${number}
      redis.call('set', KEYS[1], n) redis.call('zadd', 'z', n, 'a')
      return { n, tostring(n), n .. '', redis.call('get', KEYS[1]), redis.call('zscore', 'z', 'a'),
        cjson.encode({ n }), string.format('%d %020d %x %.3f %g %%', n, n, math.abs(n), n, n) }`,
  ),
  ...['1e18', '1e19', '1.5e300', '2 ^ 70', 'math.huge', '-math.huge'].map(
    (n) => `redis.call('set', KEYS[1], ${n}) return { redis.call('get', KEYS[1]), tostring(${n}) }`,
  ),
  ...['', 'return true', 'return false', 'return { 1, false, { 2 }, nil, 3 }', 'return { a = 1 }'],
  "return { _VERSION, #'é', unpack({ 1, 2 }), table.getn(KEYS), redis.sha1hex('') }",
  "return { type(redis.call('get', 'none')), redis.call('set', 'a', 1, 'px', 9000, 'nx').ok }",
  "return redis.call('set', 'a', 1, 'nx', 'xx')",
  "return redis.call('pexpire', KEYS[1], 1.5)",
  "\nredis.call('set', 'a', 'x')\nredis.call('incr', 'a')",
  "return { redis.pcall('incrby', 'a', 'x').err, pcall(redis.call, 'incrby', 'a', 'x') }",
  "return redis.call('set', 'a', {})",
  "return redis.call('watch', 'a')",
  "redis.call('hmset', 'h', 'a', 1.5) return redis.call('hgetall', 'h')",
  "redis.call('zadd', 'r', 1, 'a', 2, 'b') return { redis.call('zrevrange', 'r', 0, -1, 'withscores'), redis.call('zrevrangebyscore', 'r', 5, 0, 'limit', 0, 1) }",
  ...["return redis.error_reply('LIMIT reached')", "return redis.error_reply('failed')"],
  ...["return { err = 'failed' }", "return redis.status_reply('DONE')", "error('failed')"],
  ...['x = 1', 'return io', 'return require', 'return 1 +', 'return nil + 1', 'return 1 // 2'],
  'return ARGV[1] > 5',
  `return cjson.encode(cjson.decode('{"tokens":1.5,"at":[1,null,true],"url":"a/b","none":[]}'))`,
  'return coroutine.wrap(function() coroutine.yield(redis.call("ping")) end)()',
]
