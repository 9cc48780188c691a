import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { compileService } from '../compile.ts'
import { SourceLineIndex } from './source-file.ts'

/**
 * Generates random programs. `~` marks a position for a line break or a comment. A program's result
 * is its log output and how it ends. No line break follows a bare `await`, because the type
 * stripper cannot parse that inside brackets at the top level.
 */
const gap = fc.constantFrom(' ', ' ', '', '\n', ' /* => ( */ ', ' // => (\n', '\r\n')

const grammar = fc.letrec<{ value: string; step: string; steps: string }>((tie) => {
  const value = tie('value')
  const step = tie('step')
  const steps = tie('steps')
  // `§` is replaced with the next part, and `№` with a number that makes labels distinct.
  const form = (text: string, ...parts: fc.Arbitrary<string>[]) =>
    fc
      .tuple(fc.nat(), ...parts)
      .map(([labelId, ...values]) =>
        values.reduce(
          (all, part) => all.replace('§', () => part),
          text.replaceAll('№', `${labelId}`),
        ),
      )
  return {
    value: fc.oneof(
      { maxDepth: 4, withCrossShrink: true },
      fc.integer({ min: 0, max: 9 }).map(String),
      form('await §', value),
      form('await (§,~§)', value, value),
      form('await call~(~§~)', value),
      form('await call?.~(§,~§)', value, value),
      form('(§ +~§)', value, value),
      form('(§ ?~§ :~§)', value, value, value),
      form(`\`a\${~§}b\`.length`, value),
      form('({ a: §,~b: [§] }).a', value, value),
      form('await (async () =>~§)()', value),
      form('await (async (x = 1) =>~({ x, y: § }).y)(~§)', value, value),
      form('await (async function () {~§\nreturn §\n})()', steps, value),
      form('(await (async ({ length }) => length)([§]))', value),
      form('(() => { try { return 1 } finally { log(2) } })()'),
      form('new (class { a = 1; static { for (;;) break }; async f() { return § } })().a', value),
    ),
    step: fc.oneof(
      { maxDepth: 4, withCrossShrink: true },
      form('log~(§)', value),
      form('await §', value),
      form('if (§)~§\nelse ~§', value, step, step),
      form('for (let i = 0; i < 2; i++)~§', step),
      form('for (const x of [§, 1]) { log(x)\n§ }', value, steps),
      form('for (const x in { a: § })~§', value, step),
      form('for await (const x of [§, call(2)])~§', value, step),
      form('if (1) for await (const x of [§])~§\nelse log(0)', value, step),
      form(
        'a№: b№: for (const i of [1, 2])~for await (const x of [§]) { §\ncontinue a№ }',
        value,
        steps,
      ),
      form('a№: for await (const x of [1, 2]) { §\nif (x > 1) break a№\nelse continue a№ }', steps),
      form('{ let n = 0\ndo ~§\nwhile~(n++ <~1) }', step),
      form('{ let n = 0\nwhile (n++ < 2) { § } }', steps),
      form('try {~§~} catch~({ message }) { log(message)\n§ } finally {§}', steps, steps, steps),
      form('try { §\nthrow new Error(§) } catch (e) { log(e.message) }', steps, value),
      form('{~§~}', steps),
      // Two concurrent tasks interleave identically only if no await takes an extra microtask.
      form('await Promise.all([(async () => {~§ })(), (async () => {~§ })()])', steps, steps),
      form('switch (§) { case §: §\ndefault: § }', value, value, steps, steps),
      form(
        'for await (const x of (async function* () { §\nconst y = yield §\nyield* [§, y]\nyield })()) log(x)',
        steps,
        value,
        value,
      ),
      form(
        '{ const o = { n: §, p: {} }\no.n += §\n;(§,~o).m = 1\ndelete o.p.q\nlog(++o.n, o.m) }',
        value,
        value,
        value,
      ),
      form(
        '{ const o = {}\n;[o.a, { b: o.b = § }] = [§, {}]\nfor (o.c of [§]);\nlog(o.a, o.b, o.c) }',
        value,
        value,
        value,
      ),
      form('{ const { a = §, b: [c = 2] } = { b: [§] }\nlog(a, c) }', value, value),
    ),
    steps: fc.array(step, { maxLength: 3 }).map((list) => list.join('\n')),
  }
})

const programs = fc
  .tuple(
    fc.array(grammar.step, { minLength: 1, maxLength: 5 }),
    fc.array(gap, { minLength: 97, maxLength: 97 }),
  )
  .map(([steps, gaps]) => {
    let at = 0
    return steps.join('\n').replace(/~/g, () => gaps[at++ % gaps.length]!)
  })

type ProgramResult = { logged: unknown[]; end: string }
const AsyncFunction = (async () => {}).constructor as new (
  ...texts: string[]
) => (...values: unknown[]) => Promise<void>

async function run(code: string, isCompiled: boolean): Promise<ProgramResult> {
  const logged: unknown[] = []
  const log = (...parts: unknown[]) => {
    logged.push(...parts)
  }
  const call = async (value: unknown) => value
  const located =
    (fn: (...args: unknown[]) => unknown) =>
    (_line: number, ...args: unknown[]) =>
      fn(...args)
  const names = isCompiled ? ['$log', '$call', '$g', '$r', '$s', '$w', '$t', '$b'] : ['log', 'call']
  const values = isCompiled
    ? [
        located(log),
        located(call as never),
        () => 0,
        (v: unknown) => v,
        () => {},
        (v: unknown) => v,
        () => {},
        (v: unknown) => v,
      ]
    : [log, call]
  try {
    await new AsyncFunction(...names, `'use strict';${code}`)(...values)
    return { logged, end: 'done' }
  } catch (error) {
    return { logged, end: String(error) }
  }
}

test('preserves the behavior and line numbers of 200 random programs', async () => {
  let waits = 0
  await fc.assert(
    fc.property(programs, async (program) => {
      const source = `import { call, log } from 'orrery';${program}`
      const result = compileService('order.ts', source)
      if (!result.ok) throw new Error(result.problem.message)
      const { code } = result.module
      expect(await run(code, true)).toEqual(await run(program, false))

      const lines = new SourceLineIndex(code)
      expect(lines.at(code.length)).toBe(new SourceLineIndex(source).at(source.length))
      const gaps = String.raw`(?:\s|\/\*.*?\*\/|\/\/[^\n]*\n)*`
      const calls = [
        ...code.matchAll(new RegExp(`\\$(?:log|call)(?:\\?\\.)?${gaps}\\((\\d+)`, 'g')),
      ]
      for (const call of calls) expect(lines.at(call.index)).toBe(Number(call[1]))
      expect(calls.length).toBe([...program.matchAll(/\b(?:log|call)\b/g)].length)
      waits += [...code.matchAll(/\$w\(/g)].length
    }),
    { seed: 20, numRuns: 200 },
  )
  // Verify that the generated programs contain enough awaits.
  expect(waits).toBeGreaterThan(1000)
}, 60_000)
