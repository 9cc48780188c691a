/** Lists answers to the experiments of the Large-scale systems course. */
import { correct, type ExperimentAnswers, wrong } from './answer.ts'
import * as tasks from './shared-tasks.ts'

const hedgeDelay = /return knob\('hedgeMs'\).*/
const wordTest = String.raw`/^[\w\s]*$/.test(text)`
const replication = /await Promise\.any\(followers.*/
const slidingWindow = 'ms > endMs - sizeMs && ms <= endMs'
const arrivals = /(throughput: .*)current\.received - previous\.received/
const cohort = /hash\(`.*`\) % 100/

export const largeScaleAnswers: ExperimentAnswers = {
  'introduction/levels-of-abstraction': [
    wrong('negates the test', wordTest, '/[^\\w\\s]/.test(text)'),
    wrong('accepts any text', wordTest, 'true'),
    correct('looks for another character', '!/^[\\w\\s]*$/', '/[^\\w\\s]/'),
  ],
  'requirements/non-functional-requirements': tasks.serverCount,
  'performance/response-time-distribution': [
    wrong('subtracts the end', 'performance.now() - startMs', 'startMs - performance.now()'),
    wrong('does not subtract', 'performance.now() - startMs', 'performance.now()'),
  ],
  'performance/tail-latency': [
    wrong('hedges immediately', hedgeDelay, 'return 0'),
    wrong('hedges after 400 ms', hedgeDelay, 'return 400'),
    correct('uses the number', hedgeDelay, 'return 40'),
    correct('hedges after 35 ms', /return knob\('hedgeMs'\).*/, 'return 35'),
    correct('hedges after 100 ms', /return knob\('hedgeMs'\).*/, 'return 100'),
  ],
  'performance/throughput': [
    wrong('changes one side', arrivals, '$1current.received - previous.completed'),
    wrong('swaps the sides', arrivals, '$1previous.received - current.received'),
  ],
  'scalability/load': [
    wrong('keeps three servers', 'resizeFleet(2)', 'resizeFleet(3)'),
    wrong('keeps ten servers', 'resizeFleet(2)', 'resizeFleet(10)'),
  ],
  'scalability/what-makes-a-design-scalable': [
    wrong('uses a constant', /await call<number>\('numbers', 'total'.*/, '1'),
    wrong(
      'negates the total',
      "await call<number>('numbers', 'total'",
      "-await call('numbers', 'total'",
    ),
  ],
  'scalability/vertical-scalability': [
    wrong('handles two orders', '{ concurrency: 1 }', '{ concurrency: 2 }'),
    wrong('handles more orders', '{ concurrency: 1 }', '{ concurrency: 100 }'),
  ],
  'availability/measuring-availability': [
    wrong('does not wrap around', '(first + attempt) % servers.length', 'first + attempt'),
    wrong('repeats one server', '(first + attempt) % servers.length', 'first % servers.length'),
  ],
  'availability/the-nines': [
    wrong('does not wrap around', 'first % servers.length', 'first + attempt'),
  ],
  'availability/fault-tolerance': [wrong('continues the loop', /\bbreak\b/, 'continue')],
  'availability/types-of-redundancy': [
    wrong('reverses the condition', '!isRetryable(error)', 'isRetryable(error)'),
    wrong('retries every error', '!isRetryable(error) || ', ''),
    correct('makes three attempts', "knob('attempts')", '3'),
  ],
  'availability/failure-detection': [
    wrong('accepts only old terms', 'where term = $3', 'where term <> $$3'),
    wrong('has no condition', 'term from leadership where term = $3', '$$3 from leadership'),
    correct(
      'locks in a subquery',
      /select \$1, \$2, term from.*/,
      'select $$1, $$2, $$3 where exists (select from leadership where term = $$3 for share)',
    ),
  ],
  'availability/failure-recovery': [
    wrong('never takes a leader', "current.leader !== ''", "current.leader === ''"),
    wrong('always returns', "current.leader !== ''", 'true'),
  ],
  'availability/slis': [wrong('subtracts a failure', 'requests -= 1', 'failures -= 1')],
  'apis/six-practices-for-apis': tasks.oldVersionRoute,
  'apis/idempotent-operations': [
    wrong('replays new keys', 'claim.rowCount === 0', 'claim.rowCount === 1'),
    wrong('never replays', /if \(claim\.rowCount.*/, ''),
  ],
  'apis/pagination': [
    wrong('reverses the comparison', 'id < $2', 'id > $$2'),
    wrong('repeats the last row', 'id < $2', 'id <= $$2'),
  ],
  'apis/asynchronous-operations': [
    wrong('returns unfinished jobs', 'if (isFinished(job))', 'if (!isFinished(job))'),
    wrong('does not wait', "await sleep(knob('askMs'))", 'await sleep(5)'),
    correct('uses the number', "await sleep(knob('askMs'))", 'await sleep(5_000)'),
    correct('polls every 10 s', "sleep(knob('askMs'))", 'sleep(10_000)'),
    wrong('polls every second', "sleep(knob('askMs'))", 'sleep(1_000)'),
  ],
  'apis/remote-procedure-calls': tasks.protoFields,
  'apis/when-to-use-rpc': [
    wrong('ignores the error', 'pay().catch(pay)', 'pay().catch(() => {})'),
    wrong(
      'uses a new ID',
      'pay().catch(pay)',
      "pay().catch(() => bank.transfer({ from: account, to: 1, cents, id: id + '-2' }))",
    ),
  ],
  'apis/crud-with-http-methods': [wrong('never retries', 'maxAttempts = 3', 'maxAttempts = 1')],
  'building-blocks/load-balancers': [
    wrong(
      'marks the server as healthy',
      'Threshold) setHealthy(server, false)',
      'Threshold) setHealthy(server, true)',
    ),
    wrong('has no threshold', 'if (server.failedChecks >= unhealthyThreshold) ', ''),
    wrong('does not count', 'server.failedChecks += 1', ''),
  ],
  'building-blocks/dns-load-balancing': [
    wrong('gives up after an error', 'errors.push(error)', 'throw error'),
    wrong('does not await the page', 'return await getPage(address', 'return getPage(address'),
  ],
  'building-blocks/hardware-and-software-balancers': [
    wrong('uses one server', /(fewest[\s\S]*?roundRobin\(servers)/, '$1.slice(1, 2)'),
  ],
  'building-blocks/global-load-balancing': [
    wrong('chooses an unhealthy region', 'find(isHealthy)', 'find((it) => !isHealthy(it))'),
    wrong('chooses the farthest region', 'find(isHealthy)', 'findLast(isHealthy)'),
  ],
  'building-blocks/load-balancer-products': [
    wrong('reverses the condition', '// if (assigned) return', 'if (!assigned) return'),
  ],
  'building-blocks/message-brokers': tasks.acknowledgment,
  'building-blocks/what-a-broker-improves': [
    wrong('uses seconds', 'expiration: 600_000', 'expiration: 600'),
    wrong('uses ten hours', 'expiration: 600_000', 'expiration: 36_000_000'),
    correct('uses one minute', '600_000', '60_000'),
    correct('uses a quarter of an hour, as text', '600_000', "'900000'"),
  ],
  'building-blocks/message-broker-products': tasks.partitionKey,
  'building-blocks/why-distance-matters': [
    wrong('forbids a shared cache', "'public, max-age=3'", "'private, max-age=3'"),
    wrong('has no lifetime', "'public, max-age=3'", "'public'"),
    correct('states only the lifetime', "'public, max-age=3'", "'max-age=3'"),
    wrong('keeps the logo for a minute', "max-age=3'", "max-age=60'"),
  ],
  'building-blocks/cdn-providers': [
    wrong('waits for two seconds', 'maxAge = 1', 'maxAge = 2'),
    wrong('keeps nothing', 'maxAge = 1', 'maxAge = 0'),
    wrong('uses milliseconds', 'maxAge = 1', 'maxAge = 1_000'),
  ],
  'data-storage/relational-advantages': [
    wrong(
      'commits the debit separately',
      /(balance - \$1.*\n)/,
      '$1})\nawait transaction(async (tx) => {\n',
    ),
    wrong('omits the record', /await tx\.query\('insert into transfers[\s\S]*?\]\)/, ''),
    wrong('takes no lock first', /await tx\.query\('select id from accounts[\s\S]*?\]\)/, ''),
  ],
  'data-storage/acid-transactions': [
    wrong('sells only if none is left', 'seats > 0 returning', 'seats <= 0 returning'),
    wrong('has no condition', ' and seats > 0 returning', ' returning'),
    wrong('keeps the last seat', 'seats > 0 returning', 'seats > 1 returning'),
    correct(
      'locks the row that it reads',
      /'update shows set seats = seats - 1[\s\S]*?return null/,
      "'select seats from shows where id = $$1 for update', [show])\nif (!rows[0]?.seats) return null\nrows[0].seats -= 1\nawait tx.query('update shows set seats = $$1 where id = $$2', [rows[0].seats, show])",
    ),
  ],
  'data-storage/document-stores': [
    wrong('reads another field', "body ->> 'id' = $1", "body ->> 'name' = $$1"),
    wrong('finds the other documents', "body ->> 'id' = $1", "body ->> 'id' <> $$1"),
    correct('compares numbers', "body ->> 'id' = $1", "(body ->> 'id')::integer = $$1"),
  ],
  'data-storage/indexing': [
    wrong('indexes another column', 'on sales (customer_id)', 'on sales (product_id)'),
    wrong('indexes the key', 'on sales (customer_id)', 'on sales (id)'),
    correct('names no index', 'index sales_customer on', 'index on'),
  ],
  'data-storage/replication': [
    wrong('waits for all followers', 'Promise.any(followers', 'Promise.all(followers'),
    wrong('copies to one follower', replication, 'await replicate(followers[0], epoch)'),
  ],
  'data-storage/sharding': tasks.hashRing,
  'data-storage/cap-theorem': tasks.singleSeller,
  'data-storage/unstructured-data': [
    wrong('sends no video', "{ method: 'PUT', body }", "{ method: 'PUT' }"),
    wrong('uses another method', "(url, { method: 'PUT', body", "(url, { method: 'POST', body"),
  ],
  'data-storage/object-stores': [
    wrong('writes two copies', "slice(0, knob('copies'))", 'slice(0, 2)'),
    wrong('writes four copies', "slice(0, knob('copies'))", 'slice(0)'),
    wrong('skips the first three', "slice(0, knob('copies'))", 'slice(3)'),
    correct('uses the number', "slice(0, knob('copies'))", 'slice(0, 3)'),
  ],
  'architectural-patterns/one-database-per-service': tasks.orderEvent,
  'architectural-patterns/sagas': [
    wrong('does not release', "ifRejected: 'release'", "ifRejected: 'cancelOrder'"),
    wrong('does not cancel', "release`, next: 'cancelOrder'", "release`, next: 'rejected'"),
    wrong('ends as confirmed', "cancel`, next: 'rejected'", "cancel`, next: 'confirmed'"),
  ],
  'architectural-patterns/cqrs': [
    wrong('passes no order', 'recordEvent(client, order)', 'recordEvent(client)'),
    wrong('records only new reviews', 'await recordEvent(', 'if (!current) await recordEvent('),
  ],
  'architectural-patterns/event-sourcing': tasks.pastState,
  'architectural-patterns/delivery-semantics': [
    wrong('skips new messages', 'inserted.rowCount === 0', 'inserted.rowCount === 1'),
    wrong('skips nothing', 'if (inserted.rowCount === 0) return', ''),
  ],
  'stream-windows/tumbling-windows': [
    wrong('looks ahead', slidingWindow, 'ms >= endMs && ms < endMs + sizeMs'),
    wrong('has no start', slidingWindow, 'ms <= endMs'),
    correct('includes the start', slidingWindow, 'ms >= endMs - sizeMs && ms <= endMs'),
  ],
  'stream-windows/session-windows': [
    wrong('groups only the new spike', 'findGroup(session.machine)', 'session.machine'),
    wrong('has no key', 'findGroup(session.machine) === findGroup(machine) &&', ''),
    wrong('joins only other presses', /\(session\) =>/, '$& session.machine !== machine &&'),
  ],
  'running-microservices/observability': [
    wrong('omits the message', '{ orderId }, { headers })', '{ orderId })'),
    wrong('omits a request', '{ orderId }, headers, ', '{ orderId }, '),
    wrong('injects nothing', 'propagation.inject(context.active(), headers)', ''),
  ],
  'running-microservices/finding-boundaries': tasks.catalogPrice,
  'running-microservices/advice-for-a-migration': [
    wrong('moves the addresses too', "('addresses', 'monolith')", "('addresses', 'catalog')"),
    wrong('names another service', "('products', 'catalog')", "('products', 'addresses')"),
  ],
  'running-microservices/teams-and-contracts': [
    wrong('keeps only the old name', '{ trackingId }', '{ shipmentId: trackingId }'),
  ],
  'running-microservices/contract-tests': [
    wrong('restores the unread field', 'shipmentId:', 'trackingId:'),
    wrong('changes the type', 'shipmentId: parcelId', 'shipmentId: { parcelId }'),
    correct('restores both fields', 'shipmentId:', 'trackingId: parcelId, shipmentId:'),
  ],
  'building-blocks/protocol-translation': [
    wrong('allows every 64-bit number', 'Number.MAX_SAFE_INTEGER', '2 ** 63'),
    wrong('allows the rounded number', 'Number.MAX_SAFE_INTEGER', '2 ** 53'),
    wrong('also rejects strings', "typeof value === 'number' && ", ''),
    correct('tests for a safe integer', /Math\.abs.*INTEGER/, '!Number.isSafeInteger(value)'),
  ],
  'big-data/batch-processing': [
    wrong('takes the first two', 'slice(-2)', 'slice(0, 2)'),
    wrong('takes the last one', 'slice(-2)', 'slice(-1)'),
  ],
  'big-data/stream-processing': [
    wrong('closes rounds earlier', "- knob('latenessMs')", '+ 2_000'),
    wrong('uses seconds', "- knob('latenessMs')", '- 2'),
    correct('uses the number', "- knob('latenessMs')", '- 2_000'),
  ],
  'big-data/the-lambda-architecture': [
    wrong('deletes the later clicks', 'clicks where position <= $1', 'clicks where position > $$1'),
    wrong(
      'keeps the click at the cutoff',
      'clicks where position <= $1',
      'clicks where position < $$1',
    ),
  ],
  'big-data/example-a-view-counter': [
    wrong('counts no viewer', 'clicks > 0', 'clicks <= 0'),
    wrong('counts only the bot', 'clicks > 0', "clicks > knob('maxClicks')"),
  ],
  'big-data/oltp-and-olap': [
    wrong('runs no query', '() => queryIfLoaded(averageAgeSql)', '() => averageAgeSql'),
  ],
  'big-data/rows-or-columns': [
    wrong('reverses the condition', 'age.block) is not null', 'age.block) is null'),
    wrong(
      'looks up one city',
      'list[slot] from city where block = age.block',
      'list[1] from city where block = 0',
    ),
  ],
  'reliability/rate-limiting-and-throttling': [
    wrong('rejects users with tokens', 'if (waitMs > 0)', 'if (waitMs === 0)'),
    wrong('rejects nothing', /if \(waitMs > 0\).*/, ''),
    wrong('uses one bucket', 'tryAcquire(user)', "tryAcquire('all')"),
  ],
  'reliability/retries': [
    wrong('reverses the condition', '!budget.tryWithdraw()', 'budget.tryWithdraw()'),
    wrong('has no budget', 'if (!budget.tryWithdraw()) throw error', ''),
    wrong('has no backoff', 'await sleep(getDelayMs(attempt))', ''),
  ],
  'reliability/circuit-breakers': [
    wrong('retries an open circuit', 'error instanceof CircuitOpenError || ', ''),
    wrong(
      'retries only an open circuit',
      '(error instanceof CircuitOpenError ||',
      '(!(error instanceof CircuitOpenError) ||',
    ),
  ],
  'reliability/dead-letter-queues': [
    wrong('allows six attempts', "knob('maxAttempts') - 1", '5'),
    wrong('discards the order', /'x-dead-letter-exchange'.*\n.*/, ''),
    correct('uses the number', "knob('maxAttempts') - 1", '4'),
  ],
  'reliability/transactional-outbox': [
    wrong('stores only the ID', '[{ id, item, quantity }]', '[{ id }]'),
    wrong('uses another topic', "values ('order.created'", "values ('order'"),
    wrong(
      'commits the rows separately',
      'await transaction(async (client) => {',
      'await ((work) => work(pool))(async (client) => {',
    ),
  ],
  'deployment/rolling-deployment': [
    wrong('reads the new column', "'select name from", "'select full_name as name from"),
    wrong('writes only the new column', 'name = $2, full_name', 'full_name'),
    wrong('writes only the old column', ', full_name = $2', ''),
  ],
  'deployment/blue-green-deployment': [wrong('never stops blue', /await stopUnused\(.*\n\}/, '}')],
  'deployment/canary-releases-and-a-b-tests': [
    wrong('selects the others', '% 100 < percent', '% 100 >= percent'),
    wrong('omits the user', cohort, 'hash(key) % 100'),
    wrong('has no bucket', cohort, "hash(key + ':' + user)"),
    correct('joins without a separator', cohort, 'hash(key + user) % 100'),
    wrong('omits the key', cohort, 'hash(user) % 100'),
  ],
  'deployment/chaos-engineering': [
    wrong('tries two servers', 'slice(0, maxAttempts)', 'slice(0, 2)'),
    wrong('gives up after an error', 'lastError = error', 'throw error'),
    correct('has no limit', '.slice(0, maxAttempts)', ''),
  ],
  'other-patterns/materialized-views': [
    wrong('never refreshes', /setInterval\(\(\) => pool.*/, ''),
    wrong('keeps the ordinary view', 'create materialized view', 'create view'),
  ],
  'other-patterns/sidecars': [
    wrong('sends no lines', '{ source, lines }, {', '{ source, lines: [] }, {'),
    wrong('omits the source', '{ source, lines }, {', '{ lines }, {'),
    correct('waits for five seconds', 'timeoutMs: 400', 'timeoutMs: 5_000'),
  ],
  'other-patterns/ambassadors': [
    wrong('discards the map', 'owners = await call', 'await call'),
    wrong('uses another fixed list', /owners = await call.*/, "owners = ['shard#2', 'shard#1']"),
    correct('sets no timeout', ', { timeoutMs: 200 }', ''),
  ],
  'other-patterns/backends-for-frontends': tasks.mobileRequest,
  'other-patterns/bff-or-graphql': [
    wrong('names one category', 'category: $id', 'category: 3'),
    wrong('removes a field', 'rating description', ''),
    wrong('replaces a field', 'rating description', 'description'),
  ],
}
