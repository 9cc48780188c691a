import { always, eventually, type Run, type Witness } from 'orrery'
import {
  findAbandoned,
  findLostEffects,
  findRepeatedEffects,
  listFinished,
} from './_support/effects.ts'
import { listInvariantChecks, readFirstColumn } from './_support/queries.ts'
import settings from './settings.json'

const effectsQuery: string | null = settings.effectsQuery
const when = (): boolean => effectsQuery !== null

const readEffects = (run: Run): string[] => readFirstColumn(run, 'api', effectsQuery!)
const listAnswered = listFinished<{ id: string; isAccepted: boolean; isRefused: boolean }>
const listAccepted = (run: Run) => listAnswered(run).filter(({ isAccepted }) => isAccepted)

function findUnanswered(run: Run): Witness[] {
  const advice = 'No request succeeded, so the request in settings.json may be wrong'
  const abandoned = findAbandoned(run, advice)
  if (abandoned.length === 0 && listAccepted(run).length === 0)
    throw new Error('Every request was refused. Check the values in settings.json')
  const remedy = '. If that status is a final refusal, add it to refusalStatuses in settings.json'
  return abandoned.map((witness) =>
    / 4\d\d$/.test(witness.because) ? { ...witness, because: witness.because + remedy } : witness,
  )
}

function findRefusedEffects(run: Run): Witness[] {
  const effects = readEffects(run)
  return listAnswered(run)
    .filter(({ id, isRefused }) => isRefused && effects.includes(id))
    .map(({ id }) => ({ subject: id, because: `${id} was refused, but it took effect` }))
}

function findLostRequests(run: Run): Witness[] {
  const words = { noun: 'requests', participle: 'accepted' }
  return findLostEffects(listAccepted(run), readEffects(run), words)
}

export default [
  always('no request takes effect twice', (run) => findRepeatedEffects(run, readEffects(run)), {
    id: 'no-repeated-effect',
    when,
  }),
  always('no refused request takes effect', findRefusedEffects, { id: 'no-refused-effect', when }),
  ...listInvariantChecks('api', settings.invariants),
  eventually('every request is accepted or refused', findUnanswered, { id: 'answered' }),
  eventually('every accepted request takes effect', findLostRequests, {
    id: 'no-lost-request',
    when,
  }),
]
