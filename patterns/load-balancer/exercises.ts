import { always, exercise, pause, type Run } from 'orrery'
import stickinessWithoutMemorySolution from './exercises/stickiness-without-memory/solution.patch'
import wrongHashModuloAllServersThere from './exercises/stickiness-without-memory/wrong-hash-modulo-all-servers-there.patch'
import wrongHashModuloServersThatAreUp from './exercises/stickiness-without-memory/wrong-hash-modulo-servers-that-are-up.patch'
import tryAnotherSolution from './exercises/try-another/solution.patch'
import wrongCheckTenTimesAsOften from './exercises/try-another/wrong-check-ten-times-as-often.patch'
import wrongTryAgainWhateverError from './exercises/try-another/wrong-try-again-whatever-error.patch'
import wrongTryAnotherAndLeaveDead from './exercises/try-another/wrong-try-another-and-leave-dead.patch'
import twoStrikesSolution from './exercises/two-strikes/solution.patch'
import wrongCheckHalfAsOften from './exercises/two-strikes/wrong-check-half-as-often.patch'
import wrongForgiveEverySilence from './exercises/two-strikes/wrong-forgive-every-silence.patch'
import wrongTwoFailuresHoweverFarApart from './exercises/two-strikes/wrong-two-failures-however-far-apart.patch'
import weightedLeastConnectionsSolution from './exercises/weighted-least-connections/solution.patch'
import wrongLeaveOutOneThatIsComing from './exercises/weighted-least-connections/wrong-leave-out-one-that-is-coming.patch'
import wrongMultiply from './exercises/weighted-least-connections/wrong-multiply.patch'

const mostUnnoticedMs = 2_500
const downs = (run: Run) => run.events('state').filter(({ payload }) => payload === 'down')
/** Each time that a server was taken out which does not die. */
const mistakes = (run: Run) =>
  downs(run).filter(({ name }) => !run.events('crash').some(({ instance }) => instance === name))
/** From the death of a server until it is called down. */
function unnoticedMs(run: Run) {
  const times = run.events('crash').map(({ instance, atMs }) => {
    const down = downs(run).find((it) => it.name === instance && it.atMs >= atMs)
    return (down?.atMs ?? run.endMs) - atMs
  })
  return Math.round(Math.max(0, ...times))
}

export default [
  exercise({
    id: 'try-another',
    title: 'Try another server',
    task: 'Between the kill and the next health check, callers get errors although three servers are well. `refused` means that the request certainly did nothing, so it may be sent again. Make the balancer take a server that refuses out at once, and try another. Why must it not do the same for `lost` and `timeout`?',
    hint: '`forward` in `balancer.ts` lets every error through. A `CallError`, which you import, has a `code`; and `forward` may call itself.',
    answer:
      'They leave open whether the server has done it. To fetch a page twice is harmless, to order twice is not, and a balancer can’t tell one from the other.',
    scenario: 'server-dies',
    trials: [{ scenario: 'slow-server-round-robin', seeds: 2 }],
    // A server that is out by its own refusal gets less than the last health check says.
    suspends: ['round robin gives every server the same share, ±1'],
    check: always('what was refused is tried elsewhere, and nothing else is', (run) => {
      const tries = new Map<number, string>()
      const refused = new Set<number>()
      let refusedMs = Number.POSITIVE_INFINITY
      for (const { request, outcome, to, event, sentMs, endMs = run.endMs } of run.calls(
        'server',
        'get',
      )) {
        const before = tries.get(request)
        if (before)
          return { event, because: `${to} got a request again that ${before} may have done` }
        if (outcome === 'lost' || outcome === 'timeout') tries.set(request, to)
        if (outcome !== 'refused') continue
        // Word of the first refusal may be under way.
        if (sentMs > refusedMs + 5)
          return { event, because: `${to} had refused, and was asked again` }
        refusedMs = Math.min(refusedMs, endMs)
        refused.add(request)
      }
      const failed = run.requests().find(({ request, outcome }) => {
        return refused.has(request) && outcome !== 'ok'
      })
      return (
        failed && { event: failed.event, because: 'a request was refused, and not tried elsewhere' }
      )
    }),
    solution: tryAnotherSolution,
    wrong: [
      {
        title: 'Try again whatever the error',
        told: 'may have done',
        edits: wrongTryAgainWhateverError,
      },
      {
        title: 'Check ten times as often',
        told: 'refused, and',
        edits: wrongCheckTenTimesAsOften,
      },
      {
        title: 'Try another, and leave the dead one on the list',
        told: 'had refused, and was asked again',
        edits: wrongTryAnotherAndLeaveDead,
      },
    ],
  }),

  exercise({
    id: 'two-strikes',
    title: 'Two strikes',
    task: 'In *long-pause* a server that stood still for 400 ms is sent home for a whole second. Targets: no living server is taken out, and a dead one is `down` within 2.5 s. What does patience do to the time callers meet a server that is really dead, and which of the two would you pay with?',
    hint: '`check` in `balancer.ts` [1] sets `up` to false at the first silence. Let it count failures in a row, and remember when to begin at zero again.',
    answer:
      'With two failed checks in a row it grows by one interval: errors go on until the second. A balancer that tries another server when one refuses hardly notices the dead, and can afford patience. Without that, the more frequent of the two decides, and pauses are more frequent than deaths.',
    scenario: 'long-pause',
    // It stands still once more, at another check.
    trials: [{ faults: [pause('server#3').from(12_900).until(13_300)] }],
    suspends: ['after a kill, errors stop within one health check'],
    targets: [
      { title: 'Living servers taken out', atMost: 0, measure: (run) => mistakes(run).length },
      {
        title: 'Until a dead one is out',
        unit: 'ms',
        atMost: mostUnnoticedMs,
        measure: unnoticedMs,
      },
    ],
    check: always('only a dead server is taken out, and that one is', (run) => {
      const [wrong] = mistakes(run)
      if (wrong) return { event: wrong.event, because: `${wrong.name} was taken out, and is alive` }
      const ms = unnoticedMs(run)
      if (ms <= mostUnnoticedMs) return undefined
      return { because: `a server is dead and still used after ${ms} ms` }
    }),
    solution: twoStrikesSolution,
    wrong: [
      {
        title: 'Two failures, however far apart',
        told: 'and is alive',
        edits: wrongTwoFailuresHoweverFarApart,
      },
      {
        title: 'Check half as often',
        told: 'and is alive',
        edits: wrongCheckHalfAsOften,
      },
      {
        title: 'Forgive every silence',
        told: 'is dead and still used',
        edits: wrongForgiveEverySilence,
      },
    ],
  }),

  exercise({
    id: 'weighted-least-connections',
    title: 'Count, and weigh',
    task: 'Least connections treats a weak server with one open request like a strong one with one. Choose by open requests *in proportion to weight*: the lowest `(open + 1) / weight`. Compare P95 of *old-server* with `weighted` and with yours. Which is lower, and what does the other one not know?',
    hint: '`leastConnections` in `balancer.ts` [4] compares two servers at a time. Each has a `weight`, as it said in its last health check.',
    answer:
      'Yours. Weighted turns know how strong a server is, but not what it has to do just now: a few long requests in a row still meet. Counting sees them, and weighing keeps the weak one from being treated as if it were idle.',
    scenario: 'old-server',
    knobs: { algorithm: 'least-connections' },
    suspends: ['least connections chooses a server with the fewest open requests'],
    check: always('the choice has the lowest (open + 1) / weight', (run) => {
      const weight = (server: string) => (server === 'server#4' ? run.knobs.oldSpeed : 100)
      const calls = run.calls('server', 'get')
      const ends = calls.filter(({ endEvent }) => endEvent > 0)
      ends.sort((a, b) => a.endEvent - b.endEvent)
      const open = new Map([1, 2, 3, 4].map((number) => [`server#${number}`, 0]))
      const cost = (server: string) => ((open.get(server) ?? 0) + 1) / weight(server)
      const told = (server: string) => `${server} with ${open.get(server)} open`
      let ended = 0
      for (const { event, to } of calls) {
        for (let end = ends[ended]; end && end.endEvent < event; end = ends[++ended])
          open.set(end.to, (open.get(end.to) ?? 0) - 1)
        const best = [...open.keys()].reduce((a, b) => (cost(b) < cost(a) ? b : a))
        if (cost(best) < cost(to))
          return { event, because: `${told(to)} was chosen, and not ${told(best)}` }
        open.set(to, (open.get(to) ?? 0) + 1)
      }
      return undefined
    }),
    solution: weightedLeastConnectionsSolution,
    wrong: [
      {
        title: 'Leave out the one that is coming',
        told: 'with 0 open was chosen',
        edits: wrongLeaveOutOneThatIsComing,
      },
      {
        title: 'Multiply',
        told: 'server#4 with',
        edits: wrongMultiply,
      },
    ],
  }),

  exercise({
    id: 'stickiness-without-memory',
    title: 'Stickiness without memory',
    task: 'After *balancer-dies* most sessions land on another server, since the map of sessions died with the balancer. Choose the server from the session’s name alone: hash `session + server` for each server that is up, and take the highest. Two balancers would then agree without talking. What happens to sessions when a server is added?',
    hint: '`sessionAffinity` in `balancer.ts` [5] asks the map `sessions`. `up.reduce(…)`, as in [4], finds the server with the highest number.',
    answer:
      'Each session has one more number to compare. With a fifth server it is the highest for one session in five; those move to the newcomer, and lose their memory. All others stay.',
    scenario: 'balancer-dies',
    trials: [{ scenario: 'sessions' }],
    check: always('a session moves only when its server dies', (run) => {
      const diedMs = new Map(run.events('crash').map(({ instance, atMs }) => [instance, atMs]))
      const sinceDeathMs = (server: string, atMs: number) => atMs - (diedMs.get(server) ?? atMs + 1)
      const home = new Map<string, string>()
      for (const { to, event, payload, sentMs } of run.calls('server', 'get')) {
        const { session } = payload
        if (session === null) continue
        const deadMs = sinceDeathMs(to, sentMs)
        // Two health checks may pass until it is known.
        if (deadMs > 2 * run.knobs.checkEveryMs + 400)
          return { event, because: `${session} still goes to ${to}, which is dead` }
        const at = home.get(session) ?? to
        home.set(session, to)
        if (at !== to && sinceDeathMs(at, sentMs) < 0)
          return { event, because: `${session} went from ${at} to ${to}, and ${at} is alive` }
      }
      return undefined
    }),
    solution: stickinessWithoutMemorySolution,
    wrong: [
      {
        title: 'The hash, modulo the servers that are up',
        told: 'is alive',
        edits: wrongHashModuloServersThatAreUp,
      },
      {
        title: 'The hash, modulo all servers there ever were',
        told: 'which is dead',
        edits: wrongHashModuloAllServersThere,
      },
    ],
  }),
]
