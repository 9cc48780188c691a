/** Built-in modules and libraries expose no host objects and share no state between instances. */
import { afterAll, describe, expect, test, vi } from 'vitest'
import { builtinModules, findBuiltinModule } from '../../app/model/protocol/builtin-modules.ts'
import { compileLibrary } from '../../workers/compile/compile-library.ts'
import { closeTestRunner, createTestRunner, observeRun } from '../fixtures/sweep-parity.ts'
import { createProgramSpec, runProgram } from '../libraries/run-program.ts'
import { createRealSupervisor } from '../support/build.ts'

const supervisor = createRealSupervisor()
afterAll(() => supervisor.close())

/**
 * `inspect` visits everything that is reachable from the roots. It returns the paths of the objects
 * that belong to another realm or that another instance has marked, and then marks all objects.
 */
const inspectSource = `
export function inspect(roots: object) {
  const paths = new Map<any, string>([[roots, '']])
  const found = { foreign: [] as string[], shared: [] as string[] }
  for (const [object, path] of paths) {
    const prototype = Object.getPrototypeOf(object)
    const isObjectPrototype = prototype === null && Object.hasOwn(object, 'isPrototypeOf')
    if (isObjectPrototype && object !== Object.prototype) found.foreign.push(path)
    if (Object.hasOwn(object, 'marked')) found.shared.push(path)
    const add = (value: unknown, key: PropertyKey) => {
      if (Object(value) === value && !paths.has(value)) paths.set(value, path + '.' + String(key))
    }
    add(prototype, 'prototype')
    for (const key of Reflect.ownKeys(object)) {
      const { value, get, set } = Object.getOwnPropertyDescriptor(object, key)!
      for (const part of [value, get, set]) add(part, key)
    }
  }
  for (const object of paths.keys()) Reflect.defineProperty(object, 'marked', {})
  return JSON.stringify({ ...found, isComplete: paths.size > 100 })
}`
const isolated = JSON.stringify({ foreign: [], shared: [], isComplete: true })
const sdk = "import { handle, log } from 'orrery'; handle('go', () => {})"
const createSpec = (service: string, replicas: number) =>
  createProgramSpec(
    { 'app.ts': `${sdk}\n${service}`, 'lib/inspect.ts': inspectSource },
    `{ app: { replicas: ${replicas} } }`,
  )

describe.each(['simulation', 'threads'] as const)('on the host %s', (host) => {
  async function collectLogs(service: string, replicas = 1): Promise<string[]> {
    const { result, texts } = await runProgram(supervisor, {
      ...createSpec(service, replicas),
      host,
    })
    expect(result).toMatchObject({ error: null, uncaught: [] })
    return texts
  }

  test('each instance has its own modules, which consist of objects of the realm', async () => {
    const names = Object.keys(builtinModules).filter((name) => !findBuiltinModule(name)!.isInternal)
    // Real threads refuse a service that uses WebSockets.
    const supported = names.filter((name) => name !== 'ws' || host === 'simulation')
    const specifiers = [...supported, 'buffer', 'events', 'lru-cache']
    const service = `import { inspect } from './lib/inspect.ts'
      import { createHash, randomBytes } from 'node:crypto'
      import { setImmediate } from 'node:timers/promises'
      ${specifiers.map((name, i) => `import * as module${i} from '${name}'`).join('\n')}
      const tick = await new Promise((resolve) => {
        process.nextTick(function (this: unknown, ...args: unknown[]) { resolve([this, args]) }, 1)
      })
      const hash = createHash('md5')
      const values = [tick, hash, hash.digest(), randomBytes(1), process.hrtime(), setImmediate()]
      log(inspect({ values, ${specifiers.map((name, i) => `'${name}': module${i}`).join()} }))`
    expect(await collectLogs(service, 2)).toEqual([isolated, isolated])
  })

  test.each(['process.nextTick(() => {})', "createHash('md5').digest()"])(
    'a stack overflow in %s throws an error of the realm',
    async (call) => {
      const service = `import { createHash } from 'node:crypto'
      const errors: unknown[] = []
      let count = 0
      const descend = () => {
        try { descend() } catch {}
        if (count++ > 300) return
        try { ${call} } catch (error) { errors[errors.length] = error }
      }
      // Unused arguments shift the stack, so that the overflow occurs in each frame of the call.
      for (let shift = 0; shift < 16; shift++) {
        count = 0
        Reflect.apply(descend, undefined, new Array(shift).fill(0))
      }
      log(errors.length > 0 && errors.every((error) => error instanceof Error))`
      expect(await collectLogs(service)).toEqual(['true'])
    },
  )
})

test('a change to a built-in without a global name belongs to one instance', async () => {
  const service = `import { inspect } from './lib/inspect.ts'
    const functions = [function* () {}, async () => {}, async function* () {}]
    const sources = [[], new Map(), new Set(), '', [].values().map(String), ''.matchAll(/a/g)]
    const iterators = [...sources, { next() {} }].map((source) => Iterator.from(source))
    log(inspect({ functions, iterators, error: new TypeError() }))`
  const { texts } = await runProgram(supervisor, createSpec(service, 2))
  expect(texts).toEqual([isolated, isolated])
})

test('the state that zod keeps in globalThis belongs to one instance', async () => {
  const service = `import { z } from 'zod'
    log(z.string().safeParse(1).error.issues[0].message === 'custom')
    z.config({ customError: () => 'custom' })
    log(z.string().safeParse(1).error.issues[0].message === 'custom')`
  const { texts } = await runProgram(supervisor, createSpec(service, 2))
  expect(texts).toEqual(['false', 'true', 'false', 'true'])
})

test("a library's globalThis contains only objects of the realm and the instance", async () => {
  // No bundled library exports its global object, so a test library takes the place of p-limit.
  const library = compileLibrary(
    { name: 'p-limit', version: '0.0.0', specifiers: ['p-limit'], requires: [] },
    "module.exports = { 'p-limit': () => ({ scope: globalThis, require }) }",
  )
  const service = `import { scope, require } from 'p-limit'
    import { inspect } from './lib/inspect.ts'
    let missing: unknown
    try { require('fs') } catch (error) { missing = error }
    const stubs = ['cluster', 'diagnostics_channel'].map(require)
    const found = inspect({ scope, require, missing, stubs, timer: scope.setTimeout })
    if (found !== '${isolated}' || missing.code !== 'MODULE_NOT_FOUND') throw new Error(found)`
  const runner = createTestRunner()
  const findLibrary = vi.spyOn(runner.realm, 'findLibrary').mockReturnValue(library)
  try {
    const { result } = await observeRun(runner, createSpec(service, 2))
    expect(result).toMatchObject({ error: null, uncaught: [] })
    expect(findLibrary).toHaveBeenCalledWith('p-limit')
  } finally {
    closeTestRunner(runner)
  }
})
