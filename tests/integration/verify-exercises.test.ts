/** Tests the parts of `orrery verify` that grade solutions and mutants. */

import { describe, expect, test } from 'vitest'
import { type VerificationOptions, verifyLab } from '../../app/content/verify/verify-lab.ts'
import { sourceAnalyzer } from '../../workers/mutation/source-analyzer.ts'
import { supervisor } from '../support/shared-supervisor.ts'

const protocols = {
  rpc: {
    load: "method: 'double', payload: (n) => ({ n })",
    api: `import { handle, work } from 'orrery'
      handle('double', async ({ n }) => {
        await work(5)
        return { value: n }
      })`,
  },
  http: {
    load: "method: 'GET /:n', http: (n) => ({ params: { n } })",
    api: `import { serve, work } from 'orrery'
      serve({ fetch: async (request) => {
        const n = Number(new URL(request.url).pathname.slice(1))
        await work(5)
        return Response.json({ value: n })
      } })`,
  },
}
const edit = (put: string) => `[{ file: 'api.ts', find: 'value: n', put: 'value: ${put}' }]`

/** The exercise asks for twice the request's number. `fields` override its definition. */
async function verify(
  only: string,
  fields = '',
  options: Partial<VerificationOptions> = {},
  { load, api } = protocols.rpc,
) {
  const files = {
    'lab.ts': `import { constant, lab } from 'orrery'
      const load = [constant({ to: 'api', ${load}, rate: 20, untilMs: 500 })]
      export default lab({
        services: { api: {} },
        scenarios: { steady: { title: 'Steady', about: '', endMs: 1000, load } },
      })`,
    'services/api.ts': api,
    'exercises.ts': `import { always, exercise } from 'orrery'
      const read = ({ result, http }) => (http?.response?.json ?? result)?.value
      export default [exercise({
        id: 'double', title: 'Double', task: 'Double it.', hint: 'Multiply.', answer: 'It works.',
        scenario: 'steady', editable: ['api.ts'],
        check: always('results are doubled', (run) => {
          const values = run.requests().filter(({ outcome }) => outcome === 'ok').map(read)
          const isRight = values.every((value, at) => value % 2 === 0 && !(value <= values[at - 1]))
          return isRight ? undefined : { because: 'a result is wrong' }
        }),
        solution: ${edit('n * 2')},
        alternatives: [{ title: 'Add', edits: ${edit('n + n')} }],
        wrong: [
          { title: 'Triple', told: 'is wrong', edits: ${edit('n * 3')} },
          { title: 'Zero', told: 'is wrong', edits: ${edit('0')} },
        ],
        ${fields}
      })]`,
  }
  const lab = { id: 'fixture', files }
  const { lab: description, solutions = [], error } = await supervisor.describe(lab)
  if (description === null) throw new Error(error!.message)
  const subject = { lab, description, solutions, glossary: [], analyzer: sourceAnalyzer }
  const settings = { supervisor, only, sample: null, processCount: 1, ...options }
  const report = (await verifyLab({ ...subject, ...settings })).find(({ id }) => id === only)!
  expect(report.warnings).toEqual([])
  const found = [...report.findings, ...(report.advice ?? [])]
  return { ...report, found: found.map(({ code, mutant }) => mutant ?? code) }
}

describe('solutions', () => {
  test('a complete exercise passes', async () => {
    const { found, tried } = await verify('solutions')
    expect(found).toEqual([])
    expect(tried[0]).toMatch(/^Grading 5 answers to 1 exercise took/)
  })

  test('reports missing parts and a solution that differs only in a number', async () => {
    const fields = `hint: '', wrong: [], alternatives: [{ title: 'Four', edits: ${edit('n * 4')} }]`
    expect((await verify('solutions', fields)).found).toEqual([
      'incomplete-exercise',
      'incomplete-exercise',
      'similar-solutions',
    ])
  })

  test('a warm-up needs one short solution and one wrong answer', async () => {
    const wrong = `wrong: [{ title: 'Zero', told: 'is wrong', edits: ${edit('0')} }]`
    const fields = `level: 'warm-up', answer: '', alternatives: [], ${wrong}`
    const { found, tried } = await verify('solutions', fields)
    expect([found, tried]).toEqual([[], ['Grading 3 answers to 1 exercise took 3 runs.']])
    const long = `${fields}, section: 'absent', solution: ${edit('n\\n+ n\\n+ n\\n+ n')}`
    expect((await verify('solutions', long)).found).toEqual(['unknown-section', 'long-warm-up'])
  })

  test('reports a requirement that no run tests', async () => {
    const fields = "checklist: [{ text: 'It holds elsewhere.', trials: ['scenarios'] }]"
    expect((await verify('solutions', fields)).found).toEqual(['untested-requirement'])
  })

  test('reports each answer that gets the wrong verdict', async () => {
    const { found } = await verify(
      'solutions',
      `alternatives: [{ title: 'Odd', edits: ${edit('n + n + 1')} }],
      targets: [{ title: 'Requests', atMost: 1, measure: (run) => run.requests().length }],
      wrong: [
        { title: 'Four', told: 'is wrong', edits: ${edit('n * 4')} },
        { title: 'Zero', told: 'is zero', edits: ${edit('0')} },
        { title: 'Broken', told: 'is wrong', edits: ${edit('n *')} },
      ]`,
    )
    expect(found).toEqual([
      'target-missed',
      'solution-rejected',
      'answer-accepted',
      'unexpected-rejection',
      'answer-invalid',
    ])
  })
})

describe('mutants', () => {
  const survivors = [
    'api.ts swallow-error handle(double)',
    'api.ts respond-early await work(5)',
    'api.ts remove-work work(5)',
  ]
  const record = (ids: string[]) =>
    `equivalentMutants: ${JSON.stringify(Object.fromEntries(ids.map((id) => [id, 'Reason.'])))}`

  test('gives advice once for each accepted mutant, although both solutions have it', async () => {
    const { found, findings, tried } = await verify('mutants')
    expect({ found, findings }).toEqual({ found: survivors, findings: [] })
    expect(tried).toContain('Of 2 return-constant mutants, grading rejected 2.')
  })

  test('mutates an HTTP handler', async () => {
    const { found, tried } = await verify('mutants', 'alternatives: []', {}, protocols.http)
    expect(found).toEqual(['api.ts swallow-error serve()', 'api.ts remove-work work(5)'])
    expect(tried).toContain('Of 1 refuse-requests mutant, grading rejected 1.')
  })

  test('accepts recorded mutants, and reports records that do not apply', async () => {
    const ids = [...survivors, 'api.ts return-constant handle(double)', 'api.ts remove-work other']
    expect((await verify('mutants', record(ids))).found).toEqual([
      'unknown-mutant',
      'rejected-equivalent',
    ])
  })

  test('does not count the mutants of a rejected solution as rejected', async () => {
    const { found, tried } = await verify('mutants', `alternatives: [], solution: ${edit('1')}`)
    expect({ found, tried }).toEqual({ found: ['solution-rejected'], tried: [] })
  })

  test('a sample omits the recorded mutants and says how many it omitted', async () => {
    const sample = { size: 3, seed: 1 }
    const { found, notTried } = await verify('mutants', record(survivors), { sample })
    expect(found).toEqual([])
    expect(notTried[0]).toBe('Grading omitted 9 of the 12 mutants.')
  })

  test('stopping one job stops the part', async () => {
    const { error, found } = await verify('mutants', '', { onJob: (job) => job.stop() })
    expect({ code: error?.code, found }).toEqual({ code: 'stopped', found: [] })
  })

  test('a record without a reason is an error', async () => {
    await expect(verify('mutants', "equivalentMutants: { 'api.ts x': '' }")).rejects.toThrow(
      /has invalid equivalentMutants/,
    )
  })
})
