/** Runs Redis scripts. Each one starts from the same memory, so no script can affect another. */
import { isUtf8 } from 'node:buffer'
import { createHash } from 'node:crypto'
import { readFileSync } from 'node:fs'
import type { LuaScriptResult, LuaScriptRunner } from '../../../app/model/protocol/lua-scripts.ts'
import { formatDouble } from '../../../app/simulation/platform/components/cache/raw-replies.ts'
import { bitOperations, formatInteger, truncateToInt64 } from './lua-integers.ts'
import { LuaMachine, LuaType, nullPointer } from './lua-machine.ts'
import { redisEnvironmentSource } from './redis-environment.ts'

const stepsPerHook = 1_000
const maxSteps = 5_000_000
const maxReplyDepth = 50

function stop(reason: string): never {
  throw new Error(reason)
}

class ScriptInterpreter {
  readonly #lua: LuaMachine
  readonly #reset: () => void
  readonly #refusals = new Set<string>()
  #callRedis: ((command: string) => string) | null = null
  #steps = 0

  constructor(wasm: Uint8Array) {
    this.#lua = new LuaMachine(wasm, () => stop('It ran out of memory. Process less data at once.'))
    this.#lua.load(redisEnvironmentSource)
    this.#lua.call(this.#createHostFunctions())
    this.#lua.callEvery(stepsPerHook, () => this.#countSteps(stepsPerHook))
    this.#reset = this.#lua.takeSnapshot()
  }

  run(request: unknown, callRedis: (command: string) => string): LuaScriptResult {
    this.#reset()
    this.#refusals.clear()
    this.#steps = 0
    this.#callRedis = callRedis
    let reply: unknown
    try {
      this.#lua.call(request)
      reply = this.#popReply(0)
    } catch (error) {
      const message = `The simulation stopped a Lua script. ${(error as Error).message}`
      this.#refusals.add(message)
      reply = { error: `ERR ${message}` }
    }
    this.#callRedis = null
    return { reply, steps: this.#steps, refusals: [...this.#refusals] }
  }

  #countSteps(count: number): void {
    this.#steps += count
    if (this.#steps <= maxSteps) return
    stop(
      `It exceeded ${maxSteps / 1e6} million instructions. Redis would continue and block all other clients. Look for an infinite loop.`,
    )
  }

  #refuse(feature: string): string {
    const message = `${feature} is not available to Lua scripts in the simulation. The manual page Components lists what a script can use.`
    this.#refusals.add(message)
    return message
  }

  #readText(state: number, index: number): string {
    const bytes = this.#lua.readBytes(state, index)
    return isUtf8(bytes) ? bytes.toString() : stop('Binary values are not available. Use UTF-8.')
  }

  #createHostFunctions(): object {
    const lua = this.#lua
    const { api } = lua
    const text = (state: number, index: number) => this.#readText(state, index)
    const listIndexes = (state: number) =>
      Array.from({ length: api.lua_gettop(state) }, (_, index) => index + 1)
    const define = (compute: (state: number) => unknown) => (state: number) => {
      lua.push(state, compute(state))
      return 1
    }
    const raise = (state: number, problem: unknown): number => {
      lua.push(state, problem)
      return api.lua_error(state)
    }
    const sendCommand = (state: number): unknown => {
      const command = listIndexes(state).map((index) => {
        const type = api.lua_type(state, index)
        if (type === LuaType.number) return formatDouble(api.lua_tonumber(state, index))
        return type === LuaType.string ? text(state, index) : null
      })
      if (command.length === 0) {
        return { err: 'ERR Please specify at least one argument for this redis lib call' }
      }
      if (command.includes(null)) {
        return { err: 'ERR Lua redis lib command arguments must be strings or integers' }
      }
      // The function belongs to the realm, so it must not receive this object as `this`.
      const callRedis = this.#callRedis!
      return JSON.parse(callRedis(JSON.stringify(command)))
    }
    const bit = Object.entries(bitOperations).map(([name, operate]) => [
      name,
      define((state) =>
        operate(...listIndexes(state).map((at) => Math.round(api.luaL_checknumber(state, at)))),
      ),
    ])
    return {
      null: nullPointer,
      bit: Object.fromEntries(bit),
      pcall: define(sendCommand),
      call: define((state) => {
        const reply = sendCommand(state)
        return Object.hasOwn(Object(reply), 'err') ? raise(state, reply) : reply
      }),
      refuse: define((state) => this.#refuse(text(state, 1))),
      sha1hex: define((state) => createHash('sha1').update(lua.readBytes(state, 1)).digest('hex')),
      formatInteger: define((state) =>
        formatInteger(api.lua_tonumber(state, 1), text(state, 2), text(state, 3)),
      ),
      parseInteger: define((state) =>
        Math.min(2 ** 64, Number.parseInt(text(state, 1), api.lua_tonumber(state, 2))),
      ),
      decodeJson: define((state) => {
        const json = text(state, 1)
        try {
          return JSON.parse(json, (_key, value: unknown) => value ?? nullPointer)
        } catch {
          return raise(state, 'cjson.decode expects a string with valid JSON')
        }
      }),
    }
  }

  /** Converts the top of the stack by the rules of Redis. Returns undefined for nil. */
  #popReply(depth: number): unknown {
    const { api, state } = this.#lua
    const type = api.lua_type(state, -1)
    let reply: unknown = type === LuaType.nil && depth > 0 ? undefined : null
    if (type === LuaType.string) reply = this.#readText(state, -1)
    else if (type === LuaType.number) reply = truncateToInt64(api.lua_tonumber(state, -1))
    else if (type === LuaType.boolean) reply = api.lua_toboolean(state, -1) ? 1 : null
    else if (type === LuaType.table) reply = this.#readTable(depth)
    api.lua_settop(state, -2)
    return reply
  }

  #readTable(depth: number): unknown {
    if (depth > maxReplyDepth) stop(`Its result has more than ${maxReplyDepth} levels of tables.`)
    const { api, state } = this.#lua
    const read = (key: string | number): unknown => {
      this.#countSteps(1)
      this.#lua.push(state, key)
      api.lua_rawget(state, -2)
      return this.#popReply(depth + 1)
    }
    const [error, status] = [read('err'), read('ok')]
    if (typeof error === 'string') return { error }
    if (typeof status === 'string') return status
    for (const type of ['double', 'map', 'set', 'big_number', 'verbatim_string']) {
      if (read(type) !== undefined) this.#refuse(`The reply type ${type}`)
    }
    const items: unknown[] = []
    for (let item = read(1); item !== undefined; item = read(items.length + 1)) items.push(item)
    return items
  }
}

/** The interpreter is loaded when the first script runs. */
export function createLuaScriptRunner(wasmFile: string): LuaScriptRunner {
  let interpreter: ScriptInterpreter | undefined
  return (request, callRedis) => {
    interpreter ??= new ScriptInterpreter(readFileSync(wasmFile))
    return JSON.stringify(interpreter.run(JSON.parse(request), callRedis))
  }
}
