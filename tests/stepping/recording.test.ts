import { describe, expect, test } from 'vitest'
import { listChangedLines } from '../../app/analysis/stepping/changed-lines.ts'
import { describeContinuation, describeStep } from '../../app/analysis/stepping/describe-step.ts'
import {
  countLineExecutions,
  selectLineSteps,
} from '../../app/analysis/stepping/line-executions.ts'
import { listKnownChildren } from '../../app/analysis/stepping/step-variables.ts'
import { SteppedRun } from '../../app/analysis/stepping/stepped-run.ts'
import type { StepFlow } from '../../app/model/protocol/step-recording.ts'
import { createProgramSpec } from '../libraries/run-program.ts'
import { supervisor } from '../support/shared-supervisor.ts'
import { record } from './record.ts'

const imports = "import { call, handle, log, sleep, state } from 'orrery';"
const recordApp = (source: string, services?: string) =>
  record(supervisor, createProgramSpec({ 'app.ts': imports + source }, services))

/** V8 quotes a part of the code in the message of each of these errors. */
const mistakes = [
  '()=>o.a.b',
  '()=>o.nope(n)',
  '()=>o.list[n]()',
  '()=>o.list.map(x=>x).nope()',
  '()=>[...o]',
  '()=>Math.max(...u)',
  '()=>new o.a(n)',
  '()=>{const{a}=u}',
  '()=>{const[a]=o}',
  '()=>{const[a]=o.list.at(n)}',
  '()=>{for(const a of o.a);}',
  '()=>{for(const a of o.list.at(n));}',
  '()=>o.list.filter(x=>x).map(x=>x).nope()',
  '()=>o.list.map(n)',
  '()=>{let a;({a}=o.b)}',
  'async()=>{const{a}=await none()}',
  'async()=>{const[a]=await none()}',
  'async()=>(await o).nope()',
  'async()=>{for(const a of await o);}',
  '()=>(({a})=>a)(u)',
  '()=>{for(const[a]of[1]);}',
  '()=>{for(const{a}of[u]);}',
  '()=>(o.a??n)()',
  '()=>{early;let early}',
]

describe.each([
  ['a plain service', '', undefined],
  ['a service with imports', "import 'node:assert';", undefined],
  [
    'a metered service',
    '',
    '{ app: { meter: { requestMs: 1, sendMs: 1, kilobyteMs: 1, stepMs: 0.0001, memoryKb: 999, broker: false } } }',
  ],
])('probes keep the fingerprint of %s', (_, prefix, services) => {
  test.each(
    Object.entries({
      'dense syntax': `function*g(){yield;yield*[1]}async function*h(){yield 1;await sleep(1)}
export const k=1;export var v=2;enum E{A};class P{static s=[1].map(x=>x);static{P.s.push(2)}#a=1;constructor(private b=()=>{}){}has(o){return #a in o}}
handle('go',async()=>{let s=0,$p=1;a:b:for(const x of g())for(var y in[1,2]){if(y>0)continue a;else s+=$p}
c:for await(const x of h()){s+=x;continue c}for(;;)break;for(const z of[]);do s++;while(s<9);if(s)var w=1;else;
for(let i=[1].length,j=()=>i;i<3;i+=j())s**=1;const f=x=>y=>({x,y}),o={f,m(){},get q(){return 1}};(s?o:o).z=typeof s;delete o.z
o.n=function(){};o.r?.(s).t;new P().has(o);log(String.raw\`\${s}\`,f.name,E.A);return(s,f(1)(2))})`,
      coroutines: `handle('go',async n=>{for(let i=0;i<2;i++)await sleep(70)\nreturn call('app','two',n)})\nhandle('two',async n=>sleep(n))`,
      microtasks: `handle('go',async()=>{const o=[];const f=async n=>{o.push(n);await 0;o.push(n);return Promise.resolve(n)}
await Promise.all([f(1).then(()=>o.push('t')),f(2)]);return o})`,
    }),
  )('%s', async (_, source) => {
    const { done, steps, variables } = await recordApp(prefix + source, services)
    await variables.findOrigin({ step: steps.count - 1, path: [] })
    expect(done.result.error).toBeNull()
    expect(steps.count).toBeGreaterThan(10)
  })

  test.each(mistakes)('the error of %s', async (mistake) => {
    const { summarize, steps, variables } = await recordApp(
      `${prefix}handle('go',async(n)=>{
const o={list:[1]},u=undefined,none=async()=>{},f=${mistake}
try{await f()}catch(e){log(e.stack)}})`,
      services,
    )
    // Arguments need a probe to be followed, so an origin is refused after a failed spread.
    if (!mistake.includes('(...')) await variables.findOrigin({ step: steps.count - 1, path: [] })
    expect(summarize(3)[0]).toMatch(/^throws \w+Error/)
  })
})

test('reading values runs none of the code', async () => {
  const { executions, readVariables, variables } = await recordApp(`let n = 0
const count = () => { log(++n); return n }
Error.prepareStackTrace = count
const proxy = new Proxy({}, new Proxy({}, { get: () => void count() }))
class Odd extends Map { static get name() { return count() } get size() { return count() } entries() { count() } }
const object = { get x() { return count() }, toJSON: count, toString: count, [Symbol.toPrimitive]: count }
const list = Object.defineProperty([1], 0, { get: count })
handle('go', () => {
  state.seen = { a: 1 }
  const all = [proxy, Object.create(proxy), new Odd([[1, 2]]), object, list, new Error('e'), new Response('', { status: 404 })]
  return n
})`)
  const { all, n, state } = await readVariables(executions(11)[2]![0]!)
  await variables.findLastChange(all!)
  await variables.findOrigin({ step: all!.address.step, path: ['all'] })
  expect([n!.text, state!.text]).toEqual(['0', '{ seen: { a: 1 } }'])
  expect((await variables.loadChildren(all!, 0)).map(({ text }) => text)).toMatchInlineSnapshot(`
    [
      "Proxy",
      "(anonymous)",
      "Map(1) { 1 => 2 }",
      "{ x: (getter), toJSON: function count, toString: function count }",
      "[(getter)]",
      "Error: e",
      "Response { status: 404, headers: Headers { 'content-type': 'text/plain;charset=UTF-8' } }",
    ]
  `)
})

test('a response shows its body before its headers, and the body stays unread', async () => {
  const { executions, readVariables, variables } = await recordApp(`handle('go', () => {
  const response = Response.json({ id: 7 }, { status: 201 })
  const isUsed = response.bodyUsed
  return isUsed
})`)
  const { response, isUsed } = await readVariables(executions(4)[0]![0]!)
  expect(response!.text).toBe(`Response(201) { body: '{"id":7}', … }`)
  const children = await variables.loadChildren(response!, 0)
  expect(children.map(({ label }) => label)).toEqual(['body', 'status', 'headers'])
  expect(isUsed!.text).toBe('false')
})

test('a displayed formula evaluates to its displayed result', async () => {
  let seed = 7
  const pick = <Item>(items: Item[]) => {
    seed = (seed * 48_271) % 2_147_483_647
    return items[seed % items.length]!
  }
  const operators = ['+', '-', '*', '/', '%', '|', '<<', '&&']
  const expression = (depth: number): string => {
    const operand = pick(['a', 'b', 'o.c', '4', '-a', 'a ** 2', 'Math.min(a, b)', "'x  y'"])
    if (depth === 0) return operand
    const text = `${expression(depth - 1)} ${pick([...operators, '<', '? b :'])} ${operand}`
    return pick([text, `(${text})`])
  }
  const lines = Array.from(
    { length: 200 },
    () => `x ${pick([...operators, ''])}= ${expression(pick([0, 1, 2]))}`,
  )
  const { summarize } = await recordApp(
    `handle('go', () => { let x, a = -3, b = 10, o = { c: 0.5 }\n${lines.map((line) => `x = -7\n${line}\n`).join('')}})`,
  )
  const evaluate = (text = '') =>
    new Function('min', `return ${text.replaceAll('…', 'unevaluated')}`)(Math.min)
  const shown = lines.map((_, at) => summarize(3 + 2 * at)[0]!.split(/ (?:=|is|←) /))
  const formulas = shown.filter((parts) => parts.length === 3)
  expect(formulas.length).toBeGreaterThan(180)
  for (const [, left, right] of formulas) expect(evaluate(left), left).toBe(evaluate(right))
})

test('describes increments, bare conditions, and special objects', async () => {
  const lines = [
    'counts[key]++',
    'Ids.next++',
    'for (const step of [Ids]);',
    'if (isBusy) return',
    "x = new URL('http://shop/?a=1')",
    'x = x.searchParams',
    'x = [[1, , 2], new Map().keys()]',
    "x = Object.assign(new Error('a', { cause: 1 }), { code: 'E' })",
    "x = Object.assign(new Error(), { name: 'HttpError', status: 409, detail: undefined })",
    "x = /(?<id>[0-9]+)/.exec('order-7')",
    'x = Object.assign(new Map([[1, 2]]), { hits: 3 })',
    'x = Object.assign(counts, { counts })',
    "x = [Buffer.from('Größe'), Buffer.from([0, 1])]",
  ]
  const { summarize } = await recordApp(
    `class Ids { static next = 1 }; handle('go', () => { let x, isBusy = false, key = 'a', counts = { a: 1 }\n${lines.join('\n')}\n})`,
  )
  expect(lines.map((_, at) => summarize(at + 2)[0])).toMatchInlineSnapshot(`
    [
      "counts['a']: 1 → 2",
      "Ids.next = 2",
      "step = function Ids",
      "the condition is false",
      "x = URL { href: 'http://shop/?a=1' }",
      "x = URLSearchParams { pairs: [['a', '1']] }",
      "x = [[1, (empty), 2], Map Iterator]",
      "x = Error: a { code: 'E', cause: 1 }",
      "x = HttpError { status: 409 }",
      "x = ['7', '7'] { groups: { id: '7' }, index: 6, input: 'order-7' }",
      "x = assign(Map(1) { 1 => 2 }, { hits: 3 }) = Map(1) { 1 => 2 } { hits: 3 }",
      "x = { a: 2, counts: (circular) }",
      "x = [Buffer(7) 'Größe', Buffer(2) [0, 1]]",
    ]
  `)
})

test('refuses a recording that changes the run', async () => {
  await expect(recordApp("handle('go', () => String(() => { return 1 }))")).rejects.toThrow(
    'took a different course',
  )
})

test('describes conditions, results, and errors, and counts each line', async () => {
  const source = `const limit = 2 * 1
function cap(value) {
  return Math.min(limit, value * 1.5)
}
handle('go', (n) => {
  let sum = cap(n)
  for (const item of [3, 1].slice(0, n - 1).sort()) sum += item
  if (sum > limit && n < 3) return sum
  if (n > 9) {
    log('never')
  }
  if (n === 3) throw new RangeError('too many')
})`
  const { summarize, steps, run, requests, executions } = await recordApp(source)
  expect([3, 7, 8, 12].map(summarize)).toMatchInlineSnapshot(`
    [
      [
        "returns min(2, 1.5) = 1.5",
        "returns min(2, 3) = 2",
        "returns min(2, 4.5) = 2",
      ],
      [
        "no items",
        "item = 3; sum = 2 + 3 = 5",
        "item = 1; sum = 2 + 1 = 3",
        "item = 3; sum = 3 + 3 = 6",
      ],
      [
        "1.5 > 2 && … < 3 is false",
        "5 > 2 && 2 < 3 is true; returns 5",
        "6 > 2 && 3 < 3 is false",
      ],
      [
        "1 === 3 is false",
        "3 === 3 is true; throws RangeError: too many",
      ],
    ]
  `)
  const counts = Object.fromEntries(countLineExecutions(steps, 'app.ts'))
  expect(counts).toEqual({ 1: 1, 2: 3, 3: 3, 5: 3, 6: 3, 7: 4, 8: 3, 9: 2, 10: 0, 12: 2 })
  const route = run.getRoute(requests[1]!)
  const lines = selectLineSteps(run.tree, route.allSteps, 'app.ts', executions(6)[1]![0]!)
  expect(
    [...lines].map(([line, [step]]) => `${line}: ${describeStep(steps, step!)}`),
  ).toMatchInlineSnapshot(`
    [
      "1: limit = 2",
      "2: value = 2",
      "3: returns min(2, 3) = 2",
      "5: n = 2",
      "6: sum = cap(2) = 2",
    ]
  `)
  const start = imports + source.replace('1.5', '2').replace('never', 'rarely')
  expect(listChangedLines(steps, { 'app.ts': start })).toEqual([
    { file: 'app.ts', line: 3, count: 3 },
    { file: 'app.ts', line: 10, count: 0 },
  ])
})

test('describes each line of a long statement, and a call whose receiver changes', async () => {
  const { steps, executions, summarize } = await recordApp(`handle('go', (n) => {
  const list = [3, 1, 2]
  const page = list.sort().slice(n + 1, 2)
  return {
    total: list.reduce((sum, item) => sum + item),
    size: page.length,
  }
})
const patterns = [/a/gi]
patterns.pop()`)
  expect(summarize(10)).toEqual(['pop() = /a/gi; patterns = []'])
  expect(summarize(3)[0]).toBe('page = slice(2, 2) = []')
  expect(summarize(5)[0]).toBe('(sum, item) => 1 + 2 = 3')
  expect([5, 6].map((line) => describeContinuation(steps, executions(4)[0]![0]!, line))).toEqual([
    'list.reduce((sum, item) => sum + item) = 6',
    'page.length = 0',
  ])
})

test('expands a value beyond its preview, and finds its last change in another request', async () => {
  const { executions, readVariables, variables } = await recordApp(`
const accounts = new Map(Array.from({ length: 500 }, (_, id) => [id, { balance: 0 }]))
let calls = 0
handle('go', async (n) => {
  const account = accounts.get(450)
  if (n === 1) account.balance = 7
  calls += n === 2 ? await sleep(1).then(() => 1) : 0
  return n
})`)
  const { accounts, account, calls, n } = await readVariables(executions(8)[2]![0]!)
  const entry = (await variables.loadChildren(accounts!, 400))[50]!
  expect(entry).toMatchObject({ label: '450', text: '{ balance: 7 }' })
  const changes = []
  for (const node of [accounts, entry, listKnownChildren(account!)[0], account, calls, n])
    changes.push((await variables.findLastChange(node!)).step)
  const write = executions(6)[0]![1]
  expect(changes).toEqual([
    write,
    write,
    write,
    executions(5)[2]![0],
    executions(7)[1]![0],
    executions(4)[2]![0],
  ])
})

test('folds the loops and comparators of a run with 500,000 steps', {
  tags: ['slow'],
}, async () => {
  const { steps, run, requests, executions, readVariables } = await recordApp(`handle('go', (n) => {
  let sum = 0
  for (let i = 0; i < 90_000; i++) sum += i * n
  return [5, 3, 8, 1, 9, 2].sort((a, b) => a - b)
})`)
  expect(steps.count).toBeGreaterThan(500_000)
  expect(steps.cuts).toEqual([])
  const route = run.getRoute(requests[2]!)
  expect(route.folds.map(({ kind }) => kind)).toEqual(['iterations', 'calls'])
  expect(route.steps.length).toBeLessThan(15)
  expect((await readVariables(executions(4)[2]![0]!)).sum!.text).toBe(String(3 * 45_000 * 89_999))
})

test('records only the start of an infinite loop', { tags: ['slow'] }, async () => {
  const { steps, summarize } = await recordApp(`handle('go', (n) => {
  let i = n - 1
  while (i < 10) {
    i *= 2
  }
})`)
  expect(steps.cuts).toMatchObject([{ reason: 'loop' }, { reason: 'steps' }])
  expect(summarize(4)[0]).toBe('i = 0 * 2 = 0')
  expect(countLineExecutions(steps, 'app.ts').get(4)).toBeLessThan(2_100_000)
})

test('records the result of a loop that only seems endless', { tags: ['slow'] }, async () => {
  const { summarize } = await recordApp(`handle('go', (n) => {
  let i = 0
  while (n === 1 && i < 2_500_000) i++
  return i
})`)
  expect(summarize(4)[0]).toBe('returns 2500000')
})

test('records from a later event, and still counts the earlier executions', async () => {
  const { ask, requests, trace, done } = await recordApp(
    "let sum = 0\nhandle('go', (n) => {\nsum += n\n})",
  )
  const fromRow = requests[2]!
  const { steps, origins } = new SteppedRun(
    (await ask({ kind: 'flow', fromRow })) as StepFlow,
    trace,
    done,
  )
  expect([...origins.keys()]).toEqual([fromRow])
  expect(steps.cuts).toEqual([{ reason: 'before', row: fromRow }])
  expect(countLineExecutions(steps, 'app.ts').get(3)).toBe(3)
  expect(await ask({ kind: 'variables', steps: [1], fromRow })).toMatchObject({
    values: [{ text: '3' }, { text: '{}' }, { text: '6' }],
  })
})

test('finds the variables of a step that follows a stack overflow', async () => {
  const { steps, executions, readVariables } = await recordApp(`const f = (k) => f(k + 1) + 1
handle('go', (n) => {
  try { f(0) } catch {}
  const after = n * 10
})`)
  expect(steps.cuts).toMatchObject([{ reason: 'depth' }])
  expect((await readVariables(executions(4)[2]![0]!)).after!.text).toBe('30')
})
