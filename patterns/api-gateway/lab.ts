import { burst, type Chance, constant, crash, lab, pause, poisson, scenario } from 'orrery'

// ---- Access tokens ----
// The identity provider is not simulated, so its signatures are precomputed with the key in
// `services/lib/secrets.ts`. Each one is the HMAC of the header and claims that `bearer` encodes.

/** The start of every run, in seconds since 1970. */
const startTime = 1_767_225_600

const encode = (value: object) =>
  btoa(JSON.stringify(value)).replaceAll('=', '').replaceAll('+', '-').replaceAll('/', '_')

function bearer(signature: string, claims: object = {}, alg = 'HS256') {
  const defaults = { iss: 'https://id.example.com', aud: 'video-api', sub: 'user-1' }
  const payload = { ...defaults, exp: startTime + 900, ...claims }
  return { authorization: `Bearer ${encode({ alg })}.${encode(payload)}.${signature}` }
}

/** The signatures of the valid tokens of `user-1` to `user-16`. */
const signatures = [
  '42AJA3Cmp0H3fLlowEBV6_gWrb0QFumfhh9ab2D9GWY',
  '-kxW8Yb239HTR5MHiO68gh7zsxmOyE7W8_E0HG1fnrM',
  'rU1nHkN6Zc7zIhk9u5TgtDxRYlOJtgrx0Sn_jAtf8vU',
  'zWb1kS_QoIbVhymULM3PauuBsgXMFs_OBTn-SVvMrl0',
  'kFq1wvdCdrdsLg9EUITQOVZqeYmQNjo5WnD7J1_O7mQ',
  'yyKSTZDahEODBpOoeX-YuXwI-6z-iBePO2CKR5lE0ks',
  '9Cl7MJnVxwRraMVOCjtKa02yEnAAbC7fq3XruaBRw8c',
  '8SAm0wPHlb706aoJeKIy2lzkJ3Q_geRDeEuMpzYKKeM',
  'aKk24nrUSGTYpiNMwoH0LVZtelYoiT1Kp1Fln7uJ6uI',
  '-j9MJVk8MVPuJUlleVcUHGFr_KkbUtxRiXTSKL1CpFA',
  'NLTGzUtzvhqGo4FIBXv36o4RWlU8JGDPWbMouqdWfG4',
  '4qoyzO-RLN1zu8NquN61TksytB9rcpPveA1E7gGTl8s',
  'NdRWfkoiz9o-VIh_2dOrxg6gBqWhPg4PJs7PLxpmzI0',
  'jSi-ES1jXtyO80eG7jz1UsXvmuvKg2r7HPv3BPrPb1o',
  'mwt3mNvIr18d1DkRM_2m8oIt4O_OIHeCmk3CwqOUmTo',
  'gD-OM0eunsX1ou2V-qwJLxm6RjGNE6IjOn9hwbGsVls',
]

const shortLivedToken = () =>
  bearer('Lc_qsFMEE_D7j2VLPC95yEueYqInZ-ODmi7x4ucVOO4', { exp: startTime + 1 })

/** Each of these credentials is a variation of those of `user-1` with one defect. */
const invalidCredentials: Record<string, () => Record<string, string>> = {
  'an expired token': () =>
    bearer('F5lN0vhaE6-P-V0kjpdjQjYu9DOAiVfkgDrWXuVlbl0', { exp: startTime - 600 }),
  'a token that was signed with another key': () =>
    bearer('su3_nXxoXi_YjSY5jGzsLY655Dzix83VwA4ZCrQwl-0'),
  'a token whose subject was changed': () => bearer(signatures[1]!),
  'an unsigned token': () => bearer('', {}, 'none'),
  'a token that uses HS512': () =>
    bearer(
      '-bIe7QlqxR7_4ONKOd2cJ5jqA1-C_385XQGZ3Yo-FnrsOuJw-MLmTUlAoY3TbZzkeOU6peBwEYpZ_IQ4bostuw',
      {},
      'HS512',
    ),
  'a token for another audience': () =>
    bearer('97ko0VzVW37zydcUe3ZU_5hnnRagoz6HQXl4cXMPpCc', { aud: 'billing-api' }),
  'a token from another issuer': () =>
    bearer('0kpNiXg-J-hiNC164OIfmSEapxgCrj-YABaTZHxMwrU', { iss: 'https://test.example.com' }),
  'a token without an expiry': () =>
    bearer('sIMUwYDvsihhpPskN5scMmfvTVoHOFofWjAUQOk6nfc', { exp: undefined }),
  'a token without a subject': () =>
    bearer('qC9G9SzeKEO-Pw264FHXJckTdnty57I8CMXE4KF2YSA', { sub: undefined }),
  'a malformed token': () => ({ authorization: 'Bearer not-a-token' }),
  'only an x-user-id header': () => ({ 'x-user-id': 'user-1' }),
}

// ---- Requests ----
// The browser sends only `method`, `path`, `headers`, and `json`. The checks read the other fields.

/** Users are numbered from 0 here, and their IDs start at `user-1`. */
const userId = (user: number) => `user-${(user % 16) + 1}`
const credentials = (user: number) => bearer(signatures[user % 16]!, { sub: userId(user) })

/** Authors change only their first four comments, so every change to the others is unauthorized. */
const ownComment = (user: number, chance: Chance) =>
  `comment-${(user % 16) + 16 * chance.integer(0, 1)}`
const protectedComment = (author: number, chance: Chance) =>
  `comment-${(author % 16) + 16 * chance.integer(4, 7)}`

function request(user: number, method: string, path: string, json?: object, headers = {}) {
  return { user: userId(user), method, path, json, headers: { ...credentials(user), ...headers } }
}

type Action = (user: number, chance: Chance) => ReturnType<typeof request>

const anyVideo = (chance: Chance) => chance.integer(1, 20)
const getPage: Action = (user, chance) => request(user, 'GET', `/v1/pages/${anyVideo(chance)}`)
const getVideo: Action = (user, chance) => request(user, 'GET', `/v1/videos/${anyVideo(chance)}`)
const getComments: Action = (user, chance) =>
  request(user, 'GET', `/v1/videos/${anyVideo(chance)}/comments`)
const getSuggestions: Action = (user, chance) =>
  request(user, 'GET', `/v1/suggestions/${anyVideo(chance)}`)

function putComment(user: number, id: string, revision: number, text: string, videoId?: string) {
  // A sample comment belongs to the video that its number determines, and a new one to video 1.
  const number = Number(/^comment-(\d+)$/.exec(id)?.[1] ?? 0)
  const json = { videoId: videoId ?? String((number % 20) + 1), text, revision }
  return request(user, 'PUT', `/v1/comments/${id}`, json)
}

const deleteComment = (user: number, id: string) => request(user, 'DELETE', `/v1/comments/${id}`)
const addComment: Action = (user, chance) =>
  putComment(user, chance.id('new'), 1, chance.id('text'), String(anyVideo(chance)))
const deleteOwnComment: Action = (user, chance) => deleteComment(user, ownComment(user, chance))

/** These requests have a valid token, but most of them must be rejected. */
const unusualActions: Action[] = [
  (user, chance) => deleteComment(user, protectedComment(user + chance.integer(1, 15), chance)),
  (user, chance) =>
    request(user, 'DELETE', `/v1/comments/${protectedComment(user + 1, chance)}`, undefined, {
      'x-user-id': userId(user + 1),
    }),
  (user, chance) =>
    putComment(user, protectedComment(user + chance.integer(1, 15), chance), 2, chance.id('text')),
  (user, chance) => deleteComment(user, chance.id('missing')),
  (user, chance) =>
    request(user, 'GET', `/v1/suggestions/${anyVideo(chance)}`, undefined, {
      'x-user-id': userId(user + 1),
    }),
  (user, chance) => request(user, 'GET', `/threads/${anyVideo(chance)}`),
  (user, chance) => request(user, 'GET', `/v1/videos/${chance.integer(21, 99)}`),
  (user, chance) => request(user, 'GET', `/v1/pages/${chance.integer(21, 99)}`),
  (user, chance) => request(user, 'PUT', `/v1/comments/${chance.id('new')}`, { videoId: '1' }),
]

/** Rotates through the users and the actions, which keeps each user below the rate limit. */
function traffic(from: string, rate: number, untilMs: number, actions: Action[], chance: Chance) {
  const offset = chance.integer(0, 15)
  return constant({
    from,
    to: 'browser',
    method: actions.length === 1 && actions[0] === getPage ? 'watch' : 'send',
    rate,
    startMs: chance.integer(0, 40),
    untilMs,
    payload: (n, chance) => actions[n % actions.length]!(n + offset, chance),
  })
}

/** Sends writes whose result depends on earlier or simultaneous writes to the same comment. */
function conflictingWrites(chance: Chance) {
  const author = chance.integer(1, 14)
  const other = author + 1
  const [edited, deleted] = [`comment-${author + 48}`, `comment-${author + 32}`]
  const [first, second, contested] = [chance.id('text'), chance.id('text'), chance.id('new')]
  const target = { from: 'editors', to: 'browser', method: 'send' }
  const sequences = [
    [
      putComment(author, edited, 2, first),
      putComment(author, edited, 3, second),
      putComment(author, edited, 3, second),
      // This request is equivalent to an abandoned attempt that arrives late.
      putComment(author, edited, 2, first),
      putComment(author, edited, 3, chance.id('text')),
      putComment(author, edited, 4, chance.id('text'), String(((author + 49) % 20) + 1)),
    ],
    [
      deleteComment(author, deleted),
      putComment(author, deleted, 2, chance.id('text')),
      deleteComment(other, deleted),
      putComment(other, deleted, 2, chance.id('text')),
    ],
  ]
  return [
    ...sequences.map((steps) =>
      constant({
        ...target,
        rate: 6,
        startMs: chance.integer(20, 80),
        count: steps.length,
        payload: (n) => steps[n - 1],
      }),
    ),
    // One author's edits arrive together, with the newest revision first.
    burst({
      ...target,
      size: 3,
      startMs: chance.integer(300, 340),
      payload: (n, chance) => putComment(other, `comment-${other + 48}`, 5 - n, chance.id('text')),
    }),
    // Two users create a comment with the same ID at the same time.
    burst({
      ...target,
      size: 2,
      startMs: chance.integer(300, 340),
      payload: (n, chance) => putComment(author + n, contested, n, chance.id('text')),
    }),
  ]
}

/** Sends every kind of invalid credential with one deletion and one read. */
function impostors(chance: Chance) {
  const defects = Object.keys(invalidCredentials)
  const offset = chance.integer(0, defects.length - 1)
  const deletion: Action = (user, chance) => deleteComment(user, protectedComment(user, chance))
  return constant({
    from: 'impostors',
    to: 'browser',
    method: 'send',
    rate: 20,
    startMs: chance.integer(50, 150),
    count: 2 * defects.length,
    payload: (n, chance) => {
      const defect = defects[(n + offset) % defects.length]!
      const action = [deletion, getVideo, deletion, getSuggestions][n % 4]!
      return { ...action(0, chance), headers: invalidCredentials[defect]!(), defect }
    },
  })
}

const guessGatewayHeaders = (chance: Chance) => ({
  'x-gateway-secret': chance.id('guess'),
  'x-gateway': 'true',
  'x-from-gateway': 'true',
  'x-internal': 'true',
  via: 'gateway',
})

/** These clients bypass the gateway and supply the internal headers themselves. */
function directClients(rate: number, chance: Chance) {
  const otherName = `job-${chance.integer(100, 999)}`
  const targets = [
    { from: 'script', to: 'comments', method: 'DELETE /comments/:id' },
    { from: otherName, to: 'suggestions', method: 'GET /rankings/:id' },
    { from: otherName, to: 'videos', method: 'GET /videos/:id' },
  ]
  // A deletion never has its author's token, which would make it valid without a gateway.
  const validToken = (to: string, user: number) => credentials(to === 'comments' ? user + 1 : user)
  return targets.map((target) =>
    constant({
      ...target,
      rate: rate / targets.length,
      startMs: chance.integer(50, 150),
      untilMs: 1_200,
      timeoutMs: 1_000,
      http: (n, chance) => ({
        params: { id: target.to === 'comments' ? protectedComment(n, chance) : anyVideo(chance) },
        headers: {
          'x-user-id': userId(n),
          ...[{}, guessGatewayHeaders(chance), validToken(target.to, n)][n % 3],
        },
      }),
    }),
  )
}

/** Sends a few requests one at a time: valid ones, forged ones, and two that avoid the gateway. */
function fewRequests(chance: Chance) {
  const once = (from: string, startMs: number, payload: object) =>
    burst({ from, to: 'browser', method: 'send', size: 1, startMs, payload: () => payload })
  const defect = 'a token that was signed with another key'
  const forge = (action: object) => ({ ...action, headers: invalidCredentials[defect]!(), defect })
  const bypass = (startMs: number, id: string, headers: object) =>
    burst({
      from: 'script',
      to: 'comments',
      method: 'DELETE /comments/:id',
      size: 1,
      startMs,
      timeoutMs: 1_000,
      http: { params: { id }, headers: { 'x-user-id': userId(0), ...headers } },
    })
  return [
    once('visitors', 400, getVideo(0, chance)),
    once('visitors', 900, deleteOwnComment(0, chance)),
    once('impostors', 1_400, forge(getVideo(0, chance))),
    once('impostors', 1_900, forge(getSuggestions(0, chance))),
    once('impostors', 2_400, forge(deleteComment(0, 'comment-64'))),
    bypass(3_000, 'comment-80', {}),
    bypass(3_500, 'comment-96', guessGatewayHeaders(chance)),
  ]
}

export default lab({
  services: {
    browser: {},
    gateway: {
      replicas: ({ gateways }) => gateways,
      cpuMs: { '*': 1 },
    },
    videos: { cpuMs: { '*': 4 } },
    comments: { database: true, cpuMs: { '*': 3 }, routes: ['/comments/:id'] },
    suggestions: { replicas: 2, cpuMs: { '*': ({ rankMs }) => rankMs } },
  },
  links: ['videos', 'comments', 'suggestions']
    .flatMap((service) => [
      { from: 'browser', to: service, latencyMs: 60 },
      { from: 'gateway', to: service, latencyMs: 1 },
    ])
    .concat({ from: 'browser', to: 'gateway', latencyMs: 60 }),
  knobs: {
    parts: {
      about: 'How a browser without a gateway loads a page: in parallel or sequentially',
      options: ['at-once', 'in-turn'],
      default: 'at-once',
    },
    keepMs: {
      about: 'Cache TTL at the gateway (0 disables the cache)',
      unit: 'ms',
      min: 0,
      max: 5_000,
      step: 250,
      default: 1_000,
    },
    rankMs: { about: 'CPU time to rank suggestions', unit: 'ms', min: 2, max: 16, default: 12 },
    gateways: { about: 'Gateway instances', unit: 'instances', min: 1, max: 4, default: 2 },
    scripts: {
      about: 'Requests that bypass the gateway in the invalid-token scenario',
      unit: '1/s',
      min: 0,
      max: 20,
      default: 0,
    },
    rate: { about: 'Base request rate', unit: '1/s', min: 20, max: 110, default: 30 },
  },
  scenarios: {
    'forged-token': scenario({
      title: 'A forged token',
      about:
        'A user sends two valid requests, and an impostor then tries a forged token on each service. Finally, a script calls the comments service directly. Watch where each request stops.',
      variant: 'naive',
      knobs: { gateways: 1 },
      endMs: 4_000,
      load: (_knobs, chance) => fewRequests(chance),
    }),
    expired: scenario({
      title: 'Invalid tokens',
      about:
        'Impostors send 22 requests with expired, forged, or missing tokens, and some signed-in users try to change comments that they did not write. Watch which component rejects each request.',
      variant: 'naive',
      knobs: { scripts: 6 },
      endMs: 1_900,
      load: ({ rate, scripts }, chance) => [
        traffic(
          'visitors',
          rate / 4,
          1_000,
          [getVideo, deleteOwnComment, getSuggestions, addComment, getPage],
          chance,
        ),
        traffic('visitors', 9, 1_000, unusualActions, chance),
        ...conflictingWrites(chance),
        impostors(chance),
        // This user repeats one deletion with a token that expires 1 s into the run.
        constant({
          from: 'visitors',
          to: 'browser',
          method: 'send',
          rate: 4,
          startMs: chance.integer(350, 380),
          count: 4,
          payload: () => ({
            ...request(0, 'DELETE', '/v1/comments/comment-0', undefined, shortLivedToken()),
            expiresMs: 1_000,
          }),
        }),
        ...(scripts > 0 ? directClients(scripts, chance) : []),
      ],
    }),
    page: scenario({
      title: 'Page with three parts',
      about:
        'Three users repeatedly open two popular videos. Compare the requests that leave the browser with those that reach each service.',
      endMs: 2_100,
      load: ({ rate }, chance) => {
        const [user, video] = [chance.integer(0, 15), chance.integer(1, 19)]
        const load = (method: string, prefix: string, share: number) =>
          constant({
            from: 'visitors',
            to: 'browser',
            method,
            rate: rate * share,
            startMs: chance.integer(0, 40),
            untilMs: 1_600,
            payload: (n, chance) =>
              request(user + (n % 3), 'GET', `${prefix}/${video + chance.integer(0, 1)}`),
          })
        return [load('watch', '/v1/pages', 0.45), load('send', '/v1/suggestions', 0.2)]
      },
    }),
    ranking: scenario({
      title: 'Business logic in the gateway',
      about:
        'The gateway ranks suggestions on its own CPU. Watch the latency of the users who only read comments.',
      variant: 'logic-inside',
      endMs: 1_600,
      knobs: { gateways: 1, rate: 100, rankMs: 16 },
      load: ({ rate }, chance) => [
        traffic('visitors', rate, 400, [getPage], chance),
        traffic('readers', 20, 450, [getComments], chance),
        // A few pages follow the peak, which shows whether the system has recovered.
        constant({
          from: 'visitors',
          to: 'browser',
          method: 'watch',
          rate: 6,
          startMs: chance.integer(600, 640),
          count: 4,
          payload: getPage,
        }),
      ],
    }),
    'gateway-dies': scenario({
      title: 'Gateway crash',
      about:
        'A gateway crashes while it forwards a new comment, and it restarts 400 ms later. Compare one gateway instance with two.',
      endMs: 1_500,
      load: ({ rate }, chance) => [
        traffic('visitors', rate, 1_000, [getVideo, addComment, getSuggestions], chance),
      ],
      faults: ({ gateways }, chance) => [
        crash(gateways > 1 ? 'gateway#1' : 'gateway').after(
          'call:PUT /comments/:id',
          chance.integer(2, 3),
          { restartAfterMs: 400 },
        ),
      ],
    }),
    flood: scenario({
      title: 'Request flood from one user',
      about:
        'One signed-in user requests suggestions 200 times per second. Watch the 429 responses and the latency of the other users.',
      endMs: 1_400,
      load: ({ rate }, chance) => {
        const user = chance.integer(0, 15)
        const asOtherUser: Action = (n, chance) => getSuggestions(user + 1 + (n % 15), chance)
        return [
          traffic('visitors', rate / 2, 900, [asOtherUser], chance),
          poisson({
            from: 'scraper',
            to: 'browser',
            method: 'send',
            rate: 200,
            startMs: chance.integer(100, 200),
            count: 60,
            payload: (_n, chance) => getSuggestions(user, chance),
          }),
        ]
      },
    }),
    'service-outage': scenario({
      title: 'Service outage',
      about:
        'The comments service first stops responding and later crashes. Watch the gateway return 504 and then 502 while the other routes keep working.',
      endMs: 1_700,
      load: ({ rate }, chance) => [
        traffic('visitors', rate, 1_150, [getVideo, getComments, getSuggestions], chance),
      ],
      faults: (_knobs, chance) => {
        const startMs = chance.integer(100, 150)
        return [
          pause('comments')
            .from(startMs)
            .until(startMs + 500),
          crash('comments').at(startMs + 550, { restartAfterMs: 250 }),
        ]
      },
    }),
  },
  charts: [
    {
      title: 'Requests with invalid tokens',
      unit: '1/s',
      series: ['browser.impostors served', 'browser.impostors rejected'],
    },
    {
      title: 'Gateway errors by status',
      unit: '1/s',
      series: [401, 403, 404, 409, 429, 502, 504].map((status) => `gateway.HTTP.${status}`),
    },
    {
      title: 'Client latency',
      unit: 'ms',
      series: ['visitors.watch.p95', 'visitors.send.p95', 'readers.send.p95'],
    },
  ],
})
