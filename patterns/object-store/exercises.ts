import { always, crash, exercise, partition, type Run } from 'orrery'
import collectSolution from './exercises/collect/solution.patch'
import wrongKeepLogInMemory from './exercises/collect/wrong-keep-log-in-memory.patch'
import wrongObjectForEachLine from './exercises/collect/wrong-object-for-each-line.patch'
import copiesSolution from './exercises/copies/solution.patch'
import wrongThreeDisksByChance from './exercises/copies/wrong-three-disks-by-chance.patch'
import wrongWriteItThreeTimes from './exercises/copies/wrong-write-it-three-times.patch'
import enoughSolution from './exercises/enough/solution.patch'
import wrongConfirmAfterFirst from './exercises/enough/wrong-confirm-after-first.patch'
import wrongMakeDoWithTwoCopies from './exercises/enough/wrong-make-do-with-two-copies.patch'

const gets = (run: Run) => run.requests().filter(({ method }) => method === 'get')
const puts = (run: Run) => run.requests().filter(({ method }) => method === 'put')

function gone(run: Run) {
  const films = gets(run).filter(({ error }) => error === 'gone')
  const because = `${films.length} films are gone, ${films[0]?.payload.name} for one`
  return films[0] && { event: films[0].endEvent, because }
}

const mostBytes = 60_000
const mostObjects = 10

const writes = (run: Run) =>
  run.calls('disk', 'write').filter(({ from, outcome }) => from === 'store' && outcome === 'ok')
const bytesWritten = (run: Run) =>
  writes(run).reduce((sum, { payload }) => sum + payload.data.length, 0)
/** Versions and copies of an object count as one. */
const objectsIn = (run: Run) =>
  new Set(writes(run).map(({ payload }) => payload.id.split('/').slice(0, 2).join('/'))).size

function linesMissing(run: Run) {
  const stored = writes(run).map(({ payload }) => payload.data as string)
  const texts = run.requests().map(({ payload }) => payload.text as string)
  return texts.filter((text) => !stored.some((data) => data.includes(text))).length
}

export default [
  exercise({
    id: 'copies',
    title: 'Three copies',
    task: 'In `naive/store.ts` a film is lost with its disk. Keep each on three different disks, so that two of them may die at the same time. Which word of this sentence does code forget so easily?',
    hint: '`choose` answers the disks that a film goes to. How does it get three, and never the same one twice?',
    answer:
      '“Different”. Three copies on one disk die together. By chance they come together often: of three draws from four disks all are different in 3 of 8 cases only. And what looks like different disks may hang on one plug, so real stores count rooms and buildings.',
    scenario: 'disk-dies',
    variant: 'naive',
    trials: [{ faults: [crash('disk#3').at(1_750)] }],
    check: always('every film is there after two disks have died', gone),
    solution: copiesSolution,
    wrong: [
      {
        title: 'Write it three times to its disk',
        told: 'films are gone',
        edits: wrongWriteItThreeTimes,
      },
      {
        title: 'Three disks by chance',
        told: 'films are gone',
        edits: wrongThreeDisksByChance,
      },
    ],
  }),

  exercise({
    id: 'collect',
    title: 'A log of objects',
    task: 'Targets for `logger.ts`: the fifty lines end up in the object store; at most 60,000 bytes are written to disks for them; and there are at most ten objects. How do real systems keep logs there?',
    hint: 'What costs is to write old lines again. What if an object were finished, and never touched again?',
    answer:
      'They collect lines for a while, write them as one object, and begin the next. Whoever cannot append collects. What is still being collected dies with the logger, so it also lies in a small file, or in a broker’s log, until its object is there.',
    scenario: 'log',
    targets: [
      { title: 'written to disks', unit: 'bytes', atMost: mostBytes, measure: bytesWritten },
      { title: 'objects', atMost: mostObjects, measure: objectsIn },
      { title: 'lines in no object', atMost: 0, measure: linesMissing },
    ],
    check: always('all lines, at most 60,000 bytes, at most ten objects', (run) => {
      const bytes = bytesWritten(run)
      if (bytes > mostBytes) return { because: `${bytes} bytes were written` }
      const objects = objectsIn(run)
      if (objects > mostObjects) return { because: `there are ${objects} objects` }
      const missing = linesMissing(run)
      return missing > 0 ? { because: `${missing} lines are in no object` } : undefined
    }),
    solution: collectSolution,
    wrong: [
      {
        title: 'An object for each line',
        told: 'objects',
        edits: wrongObjectForEachLine,
      },
      {
        title: 'Keep the log in memory',
        told: 'are in no object',
        edits: wrongKeepLogInMemory,
      },
    ],
  }),

  exercise({
    id: 'enough',
    title: 'When is it stored?',
    task: 'One disk can’t be reached for a while, and each upload that should go there takes half a second. Have `store.ts` confirm an upload within 50 ms, and lose no confirmed film when a disk dies right after. How many copies do you wait for, and why neither one fewer nor one more?',
    hint: '`Promise.all` waits for the slowest of three. What do you wait for instead? The `disks` of a version may grow after the answer is out.',
    answer:
      'Two of three. After one, there is for a moment no copy: its disk may die before the others have it. With all three, a single disk that is down stops every upload. The third copy follows by itself, or is made anew by the one who looks after them [5].',
    scenario: 'disk-dies',
    trials: [
      { faults: [partition('store', 'disk#4').from(300).until(1_600)] },
      { faults: [crash('disk#3').at(880)] },
    ],
    check: always('stored within 50 ms, and kept', (run) => {
      const slow = puts(run).find(({ latencyMs }) => latencyMs === undefined || latencyMs > 50)
      if (slow) {
        const tookMs = slow.latencyMs?.toFixed(0) ?? 'more than 500'
        return { event: slow.event, because: `an upload took ${tookMs} ms` }
      }
      return gone(run)
    }),
    solution: enoughSolution,
    wrong: [
      {
        title: 'Confirm after the first',
        told: 'gone',
        edits: wrongConfirmAfterFirst,
      },
      {
        title: 'Make do with two copies',
        told: 'an upload took',
        edits: wrongMakeDoWithTwoCopies,
      },
    ],
  }),
]
