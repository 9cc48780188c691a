/** Stores and runs the Lua scripts of a cache. */
import type { LuaScriptRequest, LuaScriptResult } from '../../../../model/protocol/lua-scripts.ts'
import type { HostFunctions } from '../../globals/host-functions.ts'
import { encodeUtf8 } from '../../globals/installed-globals.ts'
import { createRefusal } from '../component-host.ts'
import {
  type Args,
  type CommandTable,
  isFailedCommand,
  parseInteger,
  refuse,
  refuseUnavailable,
} from './command-arguments.ts'
import type { Keyspace } from './keyspace.ts'
import { toRawReply } from './raw-replies.ts'

export interface ScriptHost extends Pick<HostFunctions, 'digest' | 'runLua'> {
  drawSeed(): number
}

/** This many instructions take the time of one element. */
const stepsPerElement = 100
const forbiddenInScripts = /^(EVAL(SHA)?|SCRIPT|MULTI|EXEC|(UN)?WATCH|P?(UN)?SUBSCRIBE|QUIT)$/

export function hashScript({ digest }: Pick<HostFunctions, 'digest'>, source: string): string {
  const bytes = new Uint8Array(20)
  digest('SHA-1', encodeUtf8(source), bytes)
  return Array.from(bytes, (byte) => byte.toString(16).padStart(2, '0')).join('')
}

/** `execute` runs one command of a script. */
export function createScriptCommands(
  host: ScriptHost,
  execute: (name: string, args: string[]) => unknown,
): CommandTable {
  const sourceByHash = new Map<string, string>()
  const hashBySource = new Map<string, string>()

  function callRedis(command: string): string {
    const [given, ...args] = JSON.parse(command) as Args
    const name = given.toUpperCase()
    try {
      if (forbiddenInScripts.test(name)) refuse('This Redis command is not allowed from script')
      return JSON.stringify(toRawReply(name, args, execute(name, args), 2))
    } catch (error) {
      return JSON.stringify({ err: (error as Error).message })
    }
  }
  function interpret(db: Keyspace, request: LuaScriptRequest): unknown {
    const result: LuaScriptResult = JSON.parse(host.runLua(JSON.stringify(request), callRedis))
    db.stats.examined += result.steps / stepsPerElement
    for (const message of result.refusals) db.warn(message)
    if (isFailedCommand(result.reply)) throw createRefusal(result.reply.error)
    return result.reply
  }
  function load(db: Keyspace, source: string): string {
    const known = hashBySource.get(source)
    if (known !== undefined) return known
    if (source.startsWith('#!')) refuseUnavailable(db, 'The #! line of a script')
    interpret(db, { source, keys: [], args: [], seed: 0, executes: false })
    const hash = hashScript(host, source)
    hashBySource.set(source, hash)
    sourceByHash.set(hash, source)
    return hash
  }
  function run(db: Keyspace, hash: string, [countText, ...rest]: string[]): unknown {
    const count = parseInteger(countText!)
    if (count < 0) refuse("Number of keys can't be negative")
    if (count > rest.length) refuse("Number of keys can't be greater than number of args")
    const source = sourceByHash.get(hash.toLowerCase())
    if (source === undefined) throw createRefusal('NOSCRIPT No matching script. Please use EVAL.')
    const [keys, args] = [rest.slice(0, count), rest.slice(count)]
    return interpret(db, { source, keys, args, seed: host.drawSeed(), executes: true })
  }
  function manage(db: Keyspace, [given, ...args]: Args): unknown {
    const action = given.toUpperCase()
    if (action === 'LOAD') return load(db, args[0] ?? refuse('syntax error'))
    if (action === 'EXISTS') return args.map((hash) => Number(sourceByHash.has(hash.toLowerCase())))
    if (action !== 'FLUSH') refuseUnavailable(db, `The command SCRIPT ${action}`)
    sourceByHash.clear()
    hashBySource.clear()
    return 'OK'
  }

  return {
    EVAL: [2, (db, [source, ...rest]) => run(db, load(db, source), rest)],
    EVALSHA: [2, (db, [hash, ...rest]) => run(db, hash, rest)],
    SCRIPT: [1, manage],
  }
}
