import { always, eventually, type Run, type Witness } from 'orrery'
import { describeWrongQuery, findAbandoned, listFinished } from './_support/effects.ts'
import { readRows } from './_support/queries.ts'
import settings from './settings.json'

const expected = settings.effectsPerRun

/** A history would find a single digit in the values of other runs too. */
const toSubject = (id: string): string => (/^\d$/.test(id) ? `run ${id}` : id)

/** Returns the rows of the query, and the runs that have succeeded with their own rows. */
function readEffects(run: Run) {
  const rows = readRows(run, 'job', settings.effectsQuery)
  const runs = listFinished(run).map(({ id }) => {
    return { id, effects: rows.filter(([first]) => first === id) }
  })
  return { rows, runs }
}

/** Returns the events of a write to the table of the effects that a run has repeated. */
function findRepeatedWrite(run: Run, id: string): number[] {
  const [, table = ''] = /\bfrom\s+"?(\w+)/i.exec(settings.effectsQuery) ?? []
  const byText = Map.groupBy(run.events('query'), (it) => JSON.stringify([it.name, it.payload]))
  const repeated = [...byText].find(
    ([text, { length }]) =>
      length > 1 && /insert/i.test(text) && text.includes(table) && text.includes(id),
  )
  return repeated?.[1].map(({ event }) => event) ?? []
}

function findRepeatedEffects(run: Run): Witness[] {
  return readEffects(run).runs.flatMap(({ id, effects }) => {
    // Rows that consist of the ID are all equal.
    const texts = effects.filter(({ length }) => length > 1).map((row) => JSON.stringify(row))
    const repeated = effects[texts.findIndex((text, index) => texts.indexOf(text) < index)]
    if (repeated === undefined && effects.length <= expected) return []
    const advice = texts.length > 0 ? ', which all differ. ' : '. '
    const detail =
      repeated === undefined
        ? `${advice}If that is correct, change effectsPerRun in settings.json`
        : `, and (${repeated.join(', ')}) occurs more than once`
    const because = `the run ${id} has ${effects.length} effects instead of ${expected}${detail}`
    return { subject: toSubject(id), because, related: findRepeatedWrite(run, id) }
  })
}

const findFailedRuns = (run: Run): Witness[] =>
  findAbandoned(run, 'No run succeeded, so the request in settings.json may be wrong')

function findUnfinishedRuns(run: Run): Witness[] {
  const { rows, runs } = readEffects(run)
  const hasNoEffects = runs.every(({ effects }) => effects.length === 0)
  return runs
    .filter(({ effects }) => effects.length < expected)
    .map(({ id, effects }) => ({
      subject: toSubject(id),
      because: hasNoEffects
        ? `${runs.length} runs reported a success, such as ${id}, but ${describeWrongQuery(rows[0]?.[0])}`
        : `the run ${id} reported a success, but it has only ${effects.length} of ${expected} effects`,
    }))
}

export default [
  always('no work is done twice', findRepeatedEffects, { id: 'no-repeated-effect' }),
  eventually('every run reports a success', findFailedRuns, { id: 'runs-succeed' }),
  eventually('every successful run does all of its work', findUnfinishedRuns, {
    id: 'no-missing-effect',
  }),
]
