import { always, exercise, type Run } from 'orrery'
import atOnceSolution from './exercises/at-once/solution.patch'
import wrongRefuseReadThatWouldHave from './exercises/at-once/wrong-refuse-read-that-would-have.patch'
import wrongSetTimerTo10Ms from './exercises/at-once/wrong-set-timer-to-10-ms.patch'
import wrongSetTimerTo100Ms from './exercises/at-once/wrong-set-timer-to-100-ms.patch'
import staySolution from './exercises/stay/solution.patch'
import wrongPassOnNewsFourTimes from './exercises/stay/wrong-pass-on-news-four-times.patch'
import wrongWaitMomentBeforeFirstReload from './exercises/stay/wrong-wait-moment-before-first-reload.patch'
import twoOfThreeSolution from './exercises/two-of-three/solution.patch'
import wrongGiveUpAfter400Ms from './exercises/two-of-three/wrong-give-up-after-400-ms.patch'
import wrongWaitForNone from './exercises/two-of-three/wrong-wait-for-none.patch'

const visits = (run: Run) => run.requests().filter(({ outcome }) => outcome === 'ok')

function missing(run: Run) {
  const people = visits(run).filter(({ result }) => result.includes(false))
  const because = `${people.length} people missed their comment at least once`
  return people[0] && { event: people[0].endEvent, because }
}

/** Who sees an error, or never looks, misses nothing and is not served either. */
function unserved(run: Run) {
  const visit = run.requests().find(({ outcome, result }) => {
    return outcome === 'failed' || (outcome === 'ok' && !(result?.length >= 4))
  })
  return visit && { event: visit.endEvent, because: 'somebody did not get their four reloads' }
}

const most = { waiting: 5, news: 250 }
const newsSent = (run: Run) => run.calls('replica', 'news').length
const reads = (run: Run) => run.calls('replica', 'read')
const slowReads = (run: Run) => reads(run).filter(({ latencyMs = run.endMs }) => latencyMs > 5)
/** In percent of all reads, rounded up to a tenth. */
const waiting = (run: Run) => Math.ceil((1_000 * slowReads(run).length) / reads(run).length) / 10

export default [
  exercise({
    id: 'stay',
    title: 'Always see your own comment',
    task: 'In `naive/phone.ts` each reload asks another replica. Change the phone so that people always see their own comment, and leave the replicas alone. Look at the chart afterwards: why is it the same as before, and the complaint gone?',
    hint: 'The answer to `post` says `by` whom the comment was taken.',
    answer:
      'Nobody compares replicas. People compare with what they have seen. The replicas differ as much as before, but each person now looks at one of them. That holds as long as it lives: whoever has to move to another may miss something again.',
    scenario: 'reload',
    variant: 'naive',
    check: always(
      'everybody sees their own comment at each reload',
      (run) => unserved(run) ?? missing(run),
    ),
    solution: staySolution,
    wrong: [
      {
        title: 'Pass on the news four times as often',
        told: 'missed their comment',
        edits: wrongPassOnNewsFourTimes,
      },
      {
        title: 'Wait a moment before the first reload',
        told: 'missed their comment',
        edits: wrongWaitMomentBeforeFirstReload,
      },
    ],
  }),

  exercise({
    id: 'at-once',
    title: 'Few waits, little news',
    task: 'With the token about a quarter of the reads wait for another replica. Targets for `services/replica.ts`: no more than one read in twenty waits longer than 5 ms, and the replicas send each other at most 250 messages of news. Why not drop the timer altogether then?',
    hint: 'A comment is needed elsewhere 40 ms after it was posted at the earliest. When is it sent?',
    answer:
      'Because a message may be lost, or find its replica standing still. The timer is what makes “eventually” true: whatever was missed is told again. What is sent at once only makes the time short.',
    scenario: 'reload',
    targets: [
      { title: 'Reads that wait', unit: '%', atMost: most.waiting, measure: waiting },
      { title: 'Messages of news', atMost: most.news, measure: newsSent },
    ],
    check: always('one read in twenty waits at most, 250 messages at most', (run) => {
      const news = newsSent(run)
      if (news > most.news) return { because: `${news} messages of news were sent` }
      const all = reads(run).length
      if (all === 0) return { because: 'no replica was read' }
      if (waiting(run) <= most.waiting) return unserved(run) ?? missing(run)
      const slow = slowReads(run)
      return { event: slow[0]!.event, because: `${slow.length} of ${all} reads waited` }
    }),
    solution: atOnceSolution,
    wrong: [
      {
        title: 'Set the timer to 10 ms',
        told: 'messages of news',
        edits: wrongSetTimerTo10Ms,
      },
      {
        title: 'Set the timer to 100 ms',
        told: 'reads waited',
        edits: wrongSetTimerTo100Ms,
      },
      {
        title: 'Refuse a read that would have to wait',
        told: 'their four reloads',
        edits: wrongRefuseReadThatWouldHave,
      },
    ],
  }),

  exercise({
    id: 'two-of-three',
    title: 'Two of three',
    task: 'In `strict/replica.ts` a comment is taken when all replicas have it. When one of them stands still, nobody can post. Have a comment confirmed when two have it. Why do reads go on being right?',
    hint: '`Promise.all` waits for both others. Which of its sisters waits for one?',
    answer:
      'Because of the token. A replica that does not have the comment yet finds out from it that it is behind, and asks. Without the token a read would have to ask two replicas as well, so that one of them surely has it.',
    scenario: 'pause',
    variant: 'strict',
    check: always('two have it when it is confirmed, and most can always post', (run) => {
      const posts = run.calls('replica', 'post')
      const news = run.calls('replica', 'news')
      for (const post of posts) {
        const told = news.some(
          ({ from, payload, endEvent }) =>
            from === post.to &&
            payload.list.includes(post.payload.text) &&
            endEvent > 0 &&
            endEvent < post.endEvent,
        )
        if (post.outcome === 'ok' && !told)
          return { event: post.endEvent, because: `only ${post.to} had “${post.payload.text}”` }
      }
      const slow = posts.filter(({ latencyMs }) => latencyMs === undefined || latencyMs > 100)
      if (slow.length <= 7) return missing(run)
      return { event: slow[0]!.event, because: `${slow.length} people waited to post` }
    }),
    solution: twoOfThreeSolution,
    wrong: [
      {
        title: 'Wait for none',
        told: 'only replica',
        edits: wrongWaitForNone,
      },
      {
        title: 'Give up after 400 ms',
        told: 'waited to post',
        edits: wrongGiveUpAfter400Ms,
      },
    ],
  }),
]
