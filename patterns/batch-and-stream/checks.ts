import {
  always,
  type CallView,
  compare,
  eventually,
  evidence,
  type MessageView,
  type RequestRules,
  type Run,
  sometimes,
  type Witness,
} from 'orrery'

const isName = (value: unknown): boolean => typeof value === 'string' && /^[\w-]{1,64}$/.test(value)

export const requestRules: RequestRules = {
  vote: {
    isValid: ({ body }) =>
      isName(body.id) &&
      ['A', 'B'].includes(body.song) &&
      Number.isInteger(body.castMs) &&
      body.castMs >= 0 &&
      body.castMs <= 2 ** 31 - 1,
    identify: ({ body }) => body.id,
  },
}

type Source = 'stream' | 'batch'
interface Tally {
  a: number
  b: number
}
interface Result extends Tally {
  source: Source
  round: number
}

const roundMs = 2_000
const watermarkDelayMs = 250
const resultFields = ['a', 'b', 'round', 'source']

const roundOf = ({ payload }: MessageView): number => Math.floor(payload.castMs / roundMs) + 1
const totalOf = ({ a, b }: Tally): number => a + b
const formatTally = ({ a, b }: Tally): string => `A ${a}, B ${b}`
const isEqual = (left: Tally, right: Tally): boolean => left.a === right.a && left.b === right.b

/** Serializes a flat object, regardless of the order of its fields. */
const serialize = (value: object | undefined): string =>
  JSON.stringify(value, Object.keys(value ?? {}).sort())

export const hasNoFaults = (run: Run): boolean =>
  ['crash', 'partition', 'pause', 'slow', 'delay', 'duplicate', 'drop'].every(
    (kind) => run.events(kind).length === 0,
  )

const deduplicate = (votes: readonly MessageView[]): MessageView[] =>
  votes.filter(
    (vote, index) => votes.findIndex(({ payload }) => payload.id === vote.payload.id) === index,
  )

/** Lists the records whose round was closed when they reached their position in the log. */
function listTooLate(run: Run): MessageView[] {
  let watermarkMs = -Infinity
  return run.published('votes').filter((vote) => {
    watermarkMs = Math.max(watermarkMs, Math.min(vote.payload.castMs, vote.atMs) - watermarkDelayMs)
    return watermarkMs >= roundOf(vote) * roundMs + run.knobs.latenessMs
  })
}

/** Lists the distinct votes that a source must count, in log order. */
function listExpected(run: Run, source: Source): MessageView[] {
  const excluded = new Set(source === 'stream' ? listTooLate(run).map(({ event }) => event) : [])
  return deduplicate(run.published('votes').filter(({ event }) => !excluded.has(event)))
}

function countRound(votes: readonly MessageView[], round: number): Tally {
  const count = (song: string): number =>
    votes.filter((vote) => roundOf(vote) === round && vote.payload.song === song).length
  return { a: count('A'), b: count('B') }
}

export const listAnnouncements = (run: Run, source: Source): CallView[] =>
  run.calls('contest', 'announce').filter(({ payload }) => payload?.source === source)

const listReads = (run: Run): CallView[] =>
  run.requests().filter(({ method, outcome }) => method === 'getResults' && outcome === 'ok')

const listRows = (read: CallView | undefined): Result[] =>
  Array.isArray(read?.result) ? read.result : []

const findShown = (read: CallView | undefined, source: Source, round: number): Tally =>
  listRows(read).find((row) => row.source === source && row.round === round) ?? { a: 0, b: 0 }

const findFinal = (run: Run, source: Source, round: number): Tally =>
  findShown(listReads(run).at(-1), source, round)

const listRounds = (run: Run): number[] => [...new Set(run.published('votes').map(roundOf))]

export function findWrongTotals(run: Run, source: Source): Witness[] {
  const votes = listExpected(run, source)
  return listRounds(run).flatMap((round) => {
    const [shown, expected] = [findFinal(run, source, round), countRound(votes, round)]
    if (isEqual(shown, expected)) return []
    const firstMissing = votes.filter((vote) => roundOf(vote) === round)[totalOf(shown)]
    const because = `the final ${source} result for round ${round} is ${formatTally(shown)}; expected ${formatTally(expected)}`
    return [{ event: firstMissing?.event, because, subject: `round ${round}` }]
  })
}

const subtract = (left: readonly MessageView[], right: readonly MessageView[]): MessageView[] =>
  left.filter(({ payload }) =>
    right.every((other) => serialize(other.payload) !== serialize(payload)),
  )

/** Lists the messages in the side output that are not votes for a closed round. */
export const listWronglyDiverted = (run: Run): MessageView[] =>
  subtract(
    run.published('late-votes').filter(({ from }) => from !== 'you'),
    listTooLate(run),
  )

export function findWrongSideOutput(run: Run): Witness[] {
  const describeDiversion = (id: string): string =>
    run.published('late-votes').some(({ payload }) => payload?.id === id)
      ? 'was changed on its way to late-votes'
      : 'is missing from late-votes'
  return [
    ...subtract(listTooLate(run), run.published('late-votes')).map(({ event, payload }) => ({
      event,
      because: `${payload.id} arrived after its round closed but ${describeDiversion(payload.id)}`,
      subject: payload.id,
    })),
    ...listWronglyDiverted(run).map(({ event, payload }) => ({
      event,
      because: `late-votes contains ${payload?.id}, which is not a vote for a closed round`,
      subject: payload?.id,
    })),
  ]
}

/** Compares each read with the results that were announced and acknowledged before it. */
export function findWrongReads(run: Run): Witness[] {
  const announcements = run.calls('contest', 'announce')
  return listReads(run).flatMap((read) => {
    const fields = listRows(read)
      .map((row) => Object.keys(row).sort())
      .find((names) => !resultFields.every((name) => names.includes(name)))
    if (fields !== undefined) {
      const because = `a result has the fields ${fields.join(', ')}; expected ${resultFields.join(', ')}`
      return [{ event: read.endEvent, because }]
    }
    const keys = listRows(read).map(({ source, round }) => `${source} result for round ${round}`)
    const repeated = keys.find((key, index) => keys.indexOf(key) !== index)
    if (repeated !== undefined) {
      return [{ event: read.endEvent, because: `the board shows more than one ${repeated}` }]
    }
    const invented = listRows(read).find(
      (row) =>
        !announcements.some(
          ({ event, payload }) =>
            event < read.endEvent &&
            payload.source === row.source &&
            payload.round === row.round &&
            isEqual(payload, row),
        ),
    )
    if (invented !== undefined) {
      const because = `the board shows ${formatTally(invented)} for round ${invented.round}, which was never announced`
      return [{ event: read.endEvent, because, subject: `round ${invented.round}` }]
    }
    const missed = announcements.find(
      ({ outcome, endEvent, payload }) =>
        outcome === 'ok' &&
        endEvent < read.event &&
        totalOf(findShown(read, payload.source, payload.round)) < totalOf(payload),
    )?.payload
    if (missed === undefined) return []
    const shown = formatTally(findShown(read, missed.source, missed.round))
    const because = `the board shows ${shown} as the ${missed.source} result for round ${missed.round} after it acknowledged ${formatTally(missed)}`
    return [{ event: read.endEvent, because, subject: `round ${missed.round}` }]
  })
}

/** Returns the longest time from a vote's arrival in the log until the board includes it. */
export function measureLatencyMs(run: Run, source: Source): number {
  return Math.ceil(Math.max(0, ...listDelays(run, source).map(({ delayMs }) => delayMs)))
}

function listDelays(run: Run, source: Source) {
  const votes = listExpected(run, source)
  const stored = listAnnouncements(run, source).filter(({ outcome }) => outcome === 'ok')
  return votes.map((vote, index) => {
    const round = roundOf(vote)
    const total = totalOf(countRound(votes.slice(0, index + 1), round))
    const first = stored.find(({ payload }) => payload.round === round && totalOf(payload) >= total)
    return { ...vote, delayMs: (first?.endMs ?? run.endMs) - vote.atMs }
  })
}

function findSlowResult(run: Run, source: Source, limitMs: number): Witness | undefined {
  const latencyMs = measureLatencyMs(run, source)
  if (latencyMs <= limitMs) return undefined
  return {
    ...evidence.values(
      `Time until each vote is in the ${source} result`,
      listDelays(run, source),
      ({ delayMs }) => delayMs,
      { atMost: limitMs, unit: 'ms' },
    ),
    because: `a vote was missing from the ${source} result for ${latencyMs} ms; expected at most ${limitMs} ms`,
  }
}

const countMissingVotes = (run: Run, tally: Tally): number =>
  totalOf(countRound(listExpected(run, 'batch'), 1)) - totalOf(tally)

const afterRead = {
  precondition: 'a client asks for the results',
  when: (run: Run) => run.requests('getResults').length > 0,
}

export default [
  eventually(
    'the stream result includes every vote within the allowed lateness',
    (run) => findWrongTotals(run, 'stream'),
    { id: 'live-board-ends-votes', role: 'invariant', cannotJudge: ['repeats'], ...afterRead },
  ),
  eventually('the batch result includes every vote', (run) => findWrongTotals(run, 'batch'), {
    id: 'batch-counted-everything-end',
    role: 'invariant',
    ...afterRead,
  }),
  eventually('the side output contains exactly the votes for closed rounds', findWrongSideOutput, {
    id: 'vote-comes-too-late',
    role: 'invariant',
  }),
  always(
    'no result counts more votes than the log contains',
    (run) => {
      const votes = run.published('votes')
      return run.calls('contest', 'announce').flatMap(({ event, payload }) => {
        const earlier = votes.filter(
          (vote) => vote.event < event && roundOf(vote) === payload.round,
        )
        const logged = countRound(deduplicate(earlier), payload.round)
        if (payload.a <= logged.a && payload.b <= logged.b) return []
        const because = `the ${payload.source} result for round ${payload.round} is ${formatTally(payload)}, but the log contains only ${formatTally(logged)}`
        return [{ event, because }]
      })
    },
    { id: 'no-double-counting', role: 'invariant' },
  ),
  always(
    'every accepted vote is in the log',
    (run) =>
      run
        .calls('contest', 'vote')
        .filter(({ outcome }) => outcome === 'ok')
        .flatMap(({ payload: { id }, endEvent, result }) => {
          const isLogged = run
            .published('votes')
            .some(({ event, payload }) => event < endEvent && payload.id === id)
          if (isLogged && result?.accepted === id) return []
          const because = `expected ${id} to be in the log and then named in the response`
          return [{ event: endEvent, because, subject: id }]
        }),
    { id: 'accepted-votes-logged', role: 'invariant' },
  ),
  always('the board never loses an acknowledged result', findWrongReads, {
    id: 'board-keeps-results',
    role: 'invariant',
  }),
  eventually(
    'without late votes, the batch and stream results are equal',
    (run) =>
      listRounds(run).flatMap((round) => {
        const [stream, batch] = [findFinal(run, 'stream', round), findFinal(run, 'batch', round)]
        if (isEqual(stream, batch)) return []
        const because = `in round ${round}, the stream result is ${formatTally(stream)}, and the batch result is ${formatTally(batch)}`
        return [{ because, subject: `round ${round}` }]
      }),
    { id: 'without-late-votes-batch', role: 'demonstration', scenarios: ['nobody-late'] },
  ),
  always(
    'the stream result includes a vote within 250 ms',
    (run) => findSlowResult(run, 'stream', 250),
    { id: 'stream-latency', role: 'performance', when: hasNoFaults },
  ),
  always(
    'the batch result includes a vote within one interval plus 250 ms',
    (run) => findSlowResult(run, 'batch', run.knobs.batchMs + 250),
    { id: 'batch-latency', role: 'performance', when: hasNoFaults },
  ),
  sometimes(
    'late votes change the winner of round 1',
    (run) =>
      listAnnouncements(run, 'stream')
        .filter(({ payload }) => payload.round === 1 && payload.b > payload.a)
        .map(({ event, payload }) => ({ event, because: `the result is ${formatTally(payload)}` })),
    {
      id: 'winner-changes-late-votes',
      scenarios: ['train'],
      when: (run) => hasNoFaults(run) && listTooLate(run).length === 0,
      never: 'Late votes did not change the winner of round 1',
    },
  ),

  compare('without allowed lateness, the stream result lacks exactly the six late votes', {
    id: 'lateness-recovers-votes',
    runs: { naive: { variant: 'naive' }, pattern: {} },
    measure: (run) => countMissingVotes(run, findFinal(run, 'stream', 1)),
    unit: 'missing votes',
    holds: ({ naive, pattern }) => naive === 6 && pattern === 0,
  }),
  compare('the first batch result is complete only if the job waits for the late votes', {
    id: 'batch-must-wait',
    runs: { early: { knobs: { batchMs: 2_500 } }, late: { knobs: { batchMs: 3_500 } } },
    measure: (run) =>
      countMissingVotes(run, listAnnouncements(run, 'batch')[0]?.payload ?? { a: 0, b: 0 }),
    unit: 'missing votes',
    holds: ({ early, late }) => early === 6 && late === 0,
  }),
  compare('a shorter interval reduces the latency of the batch result', {
    id: 'interval-sets-latency',
    runs: { short: { knobs: { batchMs: 500 } }, long: { knobs: { batchMs: 2_500 } } },
    measure: (run) => measureLatencyMs(run, 'batch'),
    unit: 'ms',
    holds: ({ short, long }) => short * 3 < long,
  }),
  compare('a longer allowed lateness retains more state', {
    id: 'lateness-costs-state',
    runs: { short: { knobs: { latenessMs: 1_000 } }, long: { knobs: { latenessMs: 4_000 } } },
    measure: (run) => run.table('stream', 'counted_votes').length,
    unit: 'vote IDs',
    holds: ({ short, long }) => short * 2 < long,
  }),
]
