/** Compares the recorded variables with those that the inspector of Node.js reports. */

import { Session } from 'node:inspector'
import vm from 'node:vm'
import { expect, test } from 'vitest'
import { listKnownChildren, type ValueNode } from '../../app/analysis/stepping/step-variables.ts'
import { createProgramSpec } from '../libraries/run-program.ts'
import { supervisor } from '../support/shared-supervisor.ts'
import { record } from './record.ts'

/** The variables are compared after each line that ends with `//`. */
const programs = {
  closures: `let total = 0
const makeCounter = (step) => {
  let count = 0 //
  return () => {
    count += step //
    total += count //
  }
}
const counters = [makeCounter(1), makeCounter(10)]
handle('go', (n) => {
  const late = []
  for (let i = 0; i < 2; i++) {
    late.push(() => {
      const total = i * n //
    })
    counters[i]() //
  }
  for (const call of late) call()
})`,
  primitives: `handle('go', (n) => {
  const zero = -0, nan = 0 / 0, big = 2n ** 70n, small = n / 3e9, none = null, text = 'größe ' + n //
  var hoisted, flag = n > 1 //
  let [a, b = 5, ...rest] = [n, undefined, 7, 8] //
  ;[a, b] = [b, a] //
  const { x: { y }, ...others } = { x: { y: n }, z: [n] } //
  hoisted ??= y ** 2 //
})`,
  collections: `const index = new Map()
const seen = new Set()
handle('go', (n) => {
  const entry = { n, tags: ['a'], deep: { deeper: { deepest: [n] } } } //
  index.set('k' + (n % 2), entry) //
  seen.add(n) //
  entry.tags.push('b') //
  delete entry.n //
  const long = Array.from({ length: 30 }, (_, i) => (i * 7) % 30) //
  long.sort((a, b) => a - b) //
})`,
  classes: `class Base {
  #secret = 1
  grow(by) {
    this.#secret *= by //
  }
}
class Account extends Base {
  #balance = 0
  constructor(owner) {
    super()
    this.owner = owner //
  }
  deposit = (amount) => {
    this.#balance += amount //
    this.grow(2) //
  }
}
const account = new Account('ann')
handle('go', (n) => account.deposit(n))`,
  control: `function* pairs(limit) {
  for (let i = 0; i < limit; i++) {
    const pair = [i, limit] //
    yield pair
  }
}
function factorial(k) {
  const result = k < 2 ? 1 : k * factorial(k - 1) //
  return result
}
handle('go', async (n) => {
  let sum = factorial(n) //
  outer: for (const [i] of pairs(n)) {
    for (const key in { a: 1, b: 2 }) {
      if (i === 1) continue outer
      sum += key.length //
    }
  }
  switch (n) {
    case 2:
      let inCase = sum * 2 //
  }
  try {
    await Promise.reject({ code: n })
  } catch ({ code }) {
    sum -= code //
  } finally {
    sum++ //
  }
  await Promise.all([1, 2].map(async (part) => {
    const before = sum //
    await null
    sum = before + part //
  }))
})`,
}

async function inspect(source: string) {
  const session = new Session()
  session.connect()
  // biome-ignore lint/suspicious/noExplicitAny: The protocol's types omit private properties.
  type Remote = any
  const post = (method: string, params = {}) => {
    let answer: Remote
    session.post(method, params, (_, result) => {
      answer = result
    })
    return answer
  }
  const list = ({ objectId }: Remote) =>
    post('Runtime.getProperties', { objectId, ownProperties: true })
  const readAll = (properties: Remote[]) =>
    Object.fromEntries(properties.map(({ name, value }) => [name, read(value)]))
  const read = (value: Remote): unknown => {
    if (value.type === 'function') return 'function'
    if (value.type === 'string') return `'${value.value}'`
    if (value.objectId === undefined) return value.unserializableValue ?? String(value.value)
    const { result, privateProperties = [], internalProperties = [] } = list(value)
    const entries = internalProperties.find(({ name }: Remote) => name === '[[Entries]]')
    if (!entries)
      return readAll([...result.filter((it: Remote) => it.enumerable), ...privateProperties])
    const pairs = Object.values(read(entries.value) as Remote[])
    return Object.fromEntries(pairs.map((pair, index) => [pair.key ?? index, pair.value]))
  }
  const stops: { line: number; variables: Record<string, unknown> }[] = []
  session.on('Debugger.paused', ({ params: { callFrames } }) => {
    const { scopeChain, location, callFrameId } = callFrames[0]!
    const scopes = scopeChain.filter(({ type }) => type !== 'global')
    const names = scopes.flatMap(({ object }) =>
      list(object).result.map(({ name }: Remote) => name),
    )
    const variables: Record<string, unknown> = {}
    for (const name of [...names, 'this'].filter((it) => it !== 'arguments')) {
      // A variable that is not initialized throws.
      const { result, exceptionDetails } = post('Debugger.evaluateOnCallFrame', {
        callFrameId,
        expression: name,
      })
      const isAbsent = exceptionDetails || (name === 'this' && result.type === 'undefined')
      if (!isAbsent && result.type !== 'function') variables[name] = read(result)
    }
    stops.push({ line: location.lineNumber + 1, variables })
    post('Debugger.resume')
  })
  post('Debugger.enable')
  // The call of `eval` keeps V8 from discarding the variables that no closure uses.
  const body = source.replaceAll(' //', ';eval("");debugger')
  let handler = (_: number): unknown => undefined
  vm.runInNewContext(`(function(){'use strict';${body}})()`, {
    handle: (_: string, given: typeof handler) => {
      handler = given
    },
  })
  for (const n of [1, 2, 3]) await handler(n)
  session.disconnect()
  return stops
}

test.each(Object.entries(programs))(
  'records the same values as the inspector: %s',
  async (_, source) => {
    const spec = createProgramSpec({ 'app.ts': `import { handle } from 'orrery';${source}` })
    const { steps, variables, executions, done } = await record(supervisor, spec)
    expect(done.result.error).toBeNull()
    const read = async (node: ValueNode): Promise<unknown> => {
      if (node.text.startsWith('function')) return 'function'
      if (node.size === 0 && !/[}\]]$/.test(node.text)) return node.text
      const known = listKnownChildren(node)
      return readAll(known.length < node.size ? await variables.loadChildren(node, 0) : known)
    }
    const readAll = async (nodes: ValueNode[]) => {
      const values: Record<string, unknown> = {}
      for (const node of nodes) values[node.label] = await read(node)
      return values
    }
    const marked = source
      .split('\n')
      .flatMap((text, index) => (text.endsWith('//') ? executions(index + 1) : []))
      .map((parts) => parts.at(-1)!)
      .sort((a, b) => a - b)
    await variables.load(marked[0]!, marked)
    const recorded = []
    for (const step of marked) {
      const nodes = variables.get(step)!.filter(({ text }) => !text.startsWith('function'))
      recorded.push({ line: steps.site(step).line, variables: await readAll(nodes) })
    }
    expect(recorded.length).toBeGreaterThan(9)
    expect(recorded).toEqual(await inspect(source))
  },
)
