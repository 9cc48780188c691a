import { always, type CallView, type RequestRules, type Run, type Witness } from 'orrery'

export const requestRules: RequestRules = {
  'POST /posts': {
    isValid: ({ body }) =>
      typeof body.title === 'string' && typeof body.body === 'string' && body.body.length <= 50_000,
  },
}

const maxPageMs = 500
const failoverMs = 1_500

function describeProblem({ http, method, waitedMs }: CallView): string | undefined {
  if (http?.status !== 200) return `got ${http?.status ?? 'no response'}; expected status 200`
  if (method === 'GET /' || waitedMs <= maxPageMs) return undefined
  return `took ${Math.round(waitedMs)} ms; expected at most ${maxPageMs} ms`
}

export function findFailedVisits(run: Run): Witness[] {
  const [crash] = run.events('crash')
  const visits = [...run.requests('GET /pages/:id'), ...run.requests('GET /')]
  return visits
    .filter(({ sentMs }) => crash === undefined || sentMs > crash.atMs + failoverMs)
    .sort((a, b) => a.sentMs - b.sentMs)
    .flatMap((visit) => {
      const problem = describeProblem(visit)
      if (problem === undefined) return []
      const { path } = visit.http!
      return { event: visit.event, subject: path, because: `The visit to ${path} ${problem}` }
    })
}

/** Returns the posts that were published before a visit to the home page, but are not on it. */
function findUnlistedPosts(run: Run): Witness[] {
  const posts = run
    .requests('POST /posts')
    .filter(({ http }) => Math.floor((http?.status ?? 0) / 100) === 2)
  const visits = run.requests('GET /').filter(({ http }) => http?.status === 200)
  return visits.flatMap(({ event, sentMs, http }) => {
    const page = JSON.stringify(http!.response?.json ?? null)
    return posts
      .filter(({ endMs }) => endMs! + 1_000 < sentMs)
      .map((post): string => post.http!.request.json.title)
      .filter((title) => !page.includes(JSON.stringify(title).slice(1, -1)))
      .map((title) => ({ event, subject: title, because: `The home page omits “${title}”` }))
  })
}

export default [
  always('the home page lists new posts', findUnlistedPosts, {
    id: 'posts-are-listed',
    role: 'invariant',
    cannotJudge: ['repeats'],
  }),
]
