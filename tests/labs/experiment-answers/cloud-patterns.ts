/** Lists answers to the experiments of the Cloud patterns course. */
import { correct, type ExperimentAnswers, wrong } from './answer.ts'

const countAndRemove = /server\.failedChecks \+= 1\n.*false\)/
const bothFilters = /if \(hasGpu\) connect.*\n.*'parts'\)/
const gatherAll = /const results = await Promise\.allSettled[\s\S]*?: \[\]\)\)/
const refreshTimer = /setInterval\(\(\) => pool.*/

export const cloudPatternAnswers: ExperimentAnswers = {
  'load-balancing/why-balance-load': [
    wrong(
      'marks the server as healthy',
      'Threshold) setHealthy(server, false)',
      'Threshold) setHealthy(server, true)',
    ),
    wrong('has no threshold', countAndRemove, 'setHealthy(server, false)'),
    wrong('waits for three checks', '>= unhealthyThreshold', '> unhealthyThreshold'),
    wrong('does not count', 'server.failedChecks += 1', ''),
    correct(
      'counts in one expression',
      countAndRemove,
      'setHealthy(server, ++server.failedChecks < 2)',
    ),
  ],
  'load-balancing/implementation-techniques': [
    wrong('takes one order', 'prefetch(50)', 'prefetch(1)'),
    wrong('takes only two orders', 'prefetch(50)', 'prefetch(2)'),
    correct('removes the limit', 'prefetch(50)', 'prefetch(0)'),
    correct('sets no limit', 'await channel.prefetch(50)', ''),
  ],
  'load-balancing/autoscaling': [
    wrong('uses the lowest one', 'Math.max(...recommendations)', 'Math.min(...recommendations)'),
    wrong('uses the oldest one', 'Math.max(...recommendations)', 'recommendations[0]'),
    wrong('never shrinks', 'Math.max(...recommendations)', 'Math.max(recommended, currentSize)'),
    wrong(
      'compares only the oldest and the newest',
      'Math.max(...recommendations)',
      'Math.max(recommendations[0], recommended)',
    ),
    correct(
      'uses reduce',
      'Math.max(...recommendations)',
      'recommendations.reduce((a, b) => Math.max(a, b))',
    ),
  ],
  'pipes-and-filters/filters-and-pipes': [
    wrong(
      'runs both filters on every machine',
      bothFilters,
      "connect('jobs', convert, 'converted')\nconnect('converted', finish, 'parts')",
    ),
    wrong('also finishes on the GPU machine', 'else connect', 'connect'),
    wrong('swaps the machines', 'if (hasGpu)', 'if (!hasGpu)'),
  ],
  'scatter-gather/pattern-structure': [
    wrong('keeps only the failures', "status === 'fulfilled'", "status === 'rejected'"),
    wrong('fails if one call fails', gatherAll, 'return Promise.all(calls)'),
    wrong('has no deadline', 'vendor, query, signal))', 'vendor, query))'),
    wrong('returns one quote', gatherAll, 'return [await Promise.any(calls)]'),
    wrong(
      'keeps failed calls',
      "(result.status === 'fulfilled' ? [result.value] : [])",
      '[result.value]',
    ),
    correct(
      'catches each failure',
      gatherAll,
      'return (await Promise.all(calls.map((call) => call.catch(() => [])))).flat()',
    ),
  ],
  'scatter-gather/implementation-considerations': [
    wrong('waits for 15 ms', 'timeout(150)', 'timeout(15)'),
    wrong('waits for 100 ms', 'timeout(150)', 'timeout(100)'),
    wrong('waits for 1,500 ms', 'timeout(150)', 'timeout(1500)'),
    correct(
      'races each call against a timer',
      'requestQuote(vendor, query, AbortSignal.timeout(150))',
      'Promise.race([requestQuote(vendor, query), new Promise((_, reject) => setTimeout(reject, 150))])',
    ),
  ],
  'orchestration/the-orchestrator': [
    wrong(
      'stops after a successful save',
      'if (!(await save(workflow, leaseMs))) return',
      'if (await save(workflow, leaseMs)) return',
    ),
    wrong('does not record the step', 'workflow.completed.push(step.name)', ''),
    wrong('does not reset the attempts', 'workflow.attempt = 1', ''),
    wrong('does not save', 'if (!(await save(workflow, leaseMs))) return', ''),
    wrong(
      'continues after a takeover',
      'if (!(await save(workflow, leaseMs))) return',
      'await save(workflow, leaseMs)',
    ),
    correct(
      'copies the array',
      'workflow.completed.push(step.name)',
      'workflow.completed = [...workflow.completed, step.name]',
    ),
  ],
  'orchestration/example-user-registration': [
    wrong('runs only the last step', 'steps.toReversed()', 'steps.slice(-1)'),
    wrong('reverses the shared array', 'steps.toReversed()', 'steps.reverse()'),
    correct('reverses a copy', 'steps.toReversed()', '[...steps].reverse()'),
  ],
  'orchestration/failure-and-recovery': [
    wrong('uses one key for all', "key': workflowId", "key': 'signup'"),
    wrong('uses a new key each time', "key': workflowId", "key': crypto.randomUUID()"),
    wrong('uses the card as the key', "key': workflowId", "key': paymentToken"),
    correct('adds a prefix', "key': workflowId", "key': 'hold-' + workflowId"),
  ],
  'choreography/events-instead-of-a-coordinator': [
    wrong('has no routing key', "'registrations', name,", "'registrations', '',"),
    wrong('has no body', "'registrations', name, event", "'registrations', name, {}"),
    wrong(
      'keeps the direct calls',
      "await publish('registrations'",
      "for (const to of listeners[name] ?? []) callListener(to, name, event).catch(console.warn)\nawait publish('registrations'",
    ),
  ],
  'choreography/example-job-search-sign-up': [
    wrong('helps the others', 'length >= 4', 'length < 4'),
    wrong('helps everyone', 'if (event.jobs.length >= 4) return', ''),
    wrong('includes four matches', 'length >= 4', 'length > 4'),
    wrong('keeps the old event', /'JobsFound'(.*\n).*return/, "'SkillsParsed'$1"),
    correct('compares with three', 'length >= 4', 'length > 3'),
  ],
  'choreography/implementation-considerations': [
    wrong('reverses the condition', /if \(!(\(error instanceof)/, 'if ($1'),
    wrong('moves every failed event', /if \(!\(error instanceof.*/, ''),
    wrong('discards the event', /await publish\('', 'dead-letters'.*/, ''),
    wrong('omits the failure', '{ ...event, failure }', 'event'),
    wrong('omits the event', '{ ...event, failure }', '{ failure }'),
    correct('passes no options', 'failure }, { type: name, messageId })', 'failure })'),
  ],
  'mapreduce/failure-handling': [
    wrong(
      'repeats the tasks of the other workers',
      'map.worker === worker',
      'map.worker !== worker',
    ),
    wrong('repeats the tasks of all workers', 'if (map.worker === worker) ', ''),
    wrong('drops the next line', /for \(const task of listTasks\(job\)\) task.runn.*/, ''),
  ],
  'sagas/transactions-across-services': [
    wrong(
      'does not cancel after a release',
      "release`, next: 'cancelOrder'",
      "release`, next: 'rejected'",
    ),
    wrong('does not release', "ifRejected: 'release'", "ifRejected: 'cancelOrder'"),
    wrong(
      'does not cancel after a failed screening',
      "'authorize', ifRejected: 'cancelOrder'",
      "'authorize', ifRejected: 'rejected'",
    ),
    wrong(
      'does not cancel after a declined card',
      "'reserve', ifRejected: 'cancelOrder'",
      "'reserve', ifRejected: 'rejected'",
    ),
    wrong(
      'undoes the steps in their original order',
      /ifRejected: 'release'([\s\S]*)next: 'cancelOrder' },/,
      "ifRejected: 'cancelFirst'$1next: 'rejected' },\ncancelFirst: { url: ORDER_URL + '/cancel', next: 'release' },",
    ),
    correct(
      'chooses other names',
      /ifRejected: 'cancelOrder'([\s\S]*)ifRejected: 'cancelOrder'([\s\S]*)ifRejected: 'release'([\s\S]*)release: \{(.*)'cancelOrder' \},\n\s*cancelOrder:/,
      "ifRejected: 'cancel'$1ifRejected: 'cancel'$2ifRejected: 'releaseHold'$3releaseHold: {$4'cancel' },\ncancel:",
    ),
  ],
  'sagas/example-selling-tickets': [
    wrong('reverses the condition', 'rows.length > 0', 'rows.length === 0'),
    wrong('always rejects', 'rows.length > 0', 'false'),
    correct('has no condition', 'rows.length > 0', 'true'),
  ],
  'sagas/the-orchestrated-flow': [
    wrong('ends as confirmed', "release`, next: 'rejected'", "release`, next: 'confirmed'"),
  ],
  'sagas/the-choreographed-flow': [
    wrong('never captures', "'seat.reserved': capture,", ''),
    wrong('captures the hold', "'seat.unavailable': release", "'seat.unavailable': capture"),
    wrong('reacts to another event', "'seat.unavailable': release", "'billing.declined': release"),
  ],
  'transactional-outbox/the-dual-write-problem': [
    wrong('stores only the ID', '[{ id, item, quantity }]', '[{ id }]'),
    wrong('omits the quantity', '[{ id, item, quantity }]', '[{ id, item }]'),
    wrong('uses another topic', "values ('order.created'", "values ('order'"),
    wrong(
      'commits the rows separately',
      'await transaction(async (client) => {',
      'await ((work) => work(pool))(async (client) => {',
    ),
    wrong(
      'inserts the event outside the transaction',
      /client(\.query\(\s*`insert into outbox)/,
      'pool$1',
    ),
    correct(
      'inserts both rows with one statement',
      /await transaction\([\s\S]*?\n {2}\}\)/,
      "await pool.query(`with stored as (insert into orders values ($$1, $$2, $$3) returning *) insert into outbox (topic, payload) select 'order.created', to_jsonb(stored) from stored`, [id, item, quantity])",
    ),
  ],
  'materialized-views/store-the-result-of-a-query': [
    wrong('never refreshes', refreshTimer, ''),
    wrong('refreshes once', 'setInterval(() => pool', 'setTimeout(() => pool'),
    wrong('refreshes every 5 s', 'error), 500)', 'error), 5000)'),
    wrong('keeps the ordinary view', 'create materialized view', 'create view'),
    correct('refreshes every 250 ms', 'error), 500)', 'error), 250)'),
  ],
  'cqrs/commands-and-queries': [
    wrong('shows a withdrawn review', /return rows\.filter.*/, 'return rows'),
    wrong('reads the other orders', 'reviews where order_id = $1', 'reviews where order_id <> $$1'),
    wrong('omits the version', 'select rating, version from', 'select rating from'),
    wrong('omits the rating', 'select rating, version from', 'select version from'),
    wrong(
      'omits the order',
      "version from reviews where order_id = $1'",
      "version from reviews where $$1::text is not null'",
    ),
  ],
  'views-across-services/joins-across-services': [
    wrong('ignores the courses', 'applyCourses(client, [course])', 'applyCourses(client, [])'),
    wrong('passes no array', 'applyReviews(client, [review])', 'applyReviews(client, review)'),
    correct(
      'runs the single statement without a transaction',
      /(import \{ transaction)([\s\S]*)transaction\(\(client\) => applyReviews\(client, \[review\]\)\)/,
      '$1, pool$2applyReviews(pool, [review])',
    ),
  ],
  'views-across-services/consistency': [
    wrong('publishes every 10 s', 'intervalMs = 1_000', 'intervalMs = 10_000'),
  ],
  'event-sourcing/store-the-changes': [
    wrong(
      'reads the later events',
      'readEvents(account, 0, version)',
      'readEvents(account, version)',
    ),
    wrong('reads all events', 'readEvents(account, 0, version)', 'readEvents(account, 0)'),
    wrong(
      'applies only the last event',
      'events.reduce(applyEvent, initialState)',
      'events.slice(-1).reduce(applyEvent, initialState)',
    ),
    wrong(
      'starts from the current state',
      'events.reduce(applyEvent, initialState)',
      'events.reduce(applyEvent, await load(account))',
    ),
  ],
  'event-sourcing/caching-and-consistency': [
    wrong('does not empty the view', "await client.query('delete from balances')", ''),
  ],
  'orchestration/implementation-considerations': [
    wrong('also stops starting workflows', 'void run(created.rows[0])', ''),
    correct('never polls', 'void poll()', ''),
  ],
  'transactional-outbox/three-problems-and-their-solutions': [
    wrong('skips every message', /await client\.query\(\s*`insert into shipments/, 'return\n$&'),
    correct('stores no message ID', /const inserted = await[\s\S]*?\],\n\s*\)/, ''),
  ],
}
