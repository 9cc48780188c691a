/** Lists answers to the experiments of the Microservices patterns course. */
import { correct, type ExperimentAnswers, wrong } from './answer.ts'
import * as tasks from './shared-tasks.ts'

const cacheKey = 'forceFetch(JSON.stringify({ brand, category }))'
const secretTest = /timingSafeEqual\(\n[\s\S]*?expectedDigest,\n\s*\)/
const allCalls = /const \[price, stock, reviews\] = await Promise\.all\(\[\n.*/
const cassandraKeys = /\['sensor', 'date'\],\n\s*clusteringKey: \['at'\]/

export const microservicesAnswers: ExperimentAnswers = {
  'introduction/the-shop-s-requirements': tasks.serverCount,
  'introduction/evolving-the-design': [
    wrong('omits the category', cacheKey, 'forceFetch(JSON.stringify({ brand }))'),
    wrong('passes no text', cacheKey, 'forceFetch({ brand, category })'),
  ],
  'microservices/what-microservices-are': [
    wrong('forwards no review', "call('reviews', 'review', review, options)", 'null'),
    wrong('asks the reviews', "call('catalogue', 'search'", "call('reviews', 'search'"),
    wrong('omits the query', "'search', query, options", "'search', {}, options"),
  ],
  'microservices/decomposition': tasks.catalogPrice,
  'microservices/bounded-contexts': [
    wrong('omits the quantity', 'order.quantity * order.agreed_cents', 'order.agreed_cents'),
    wrong(
      'keeps the current price',
      '* order.agreed_cents',
      '* (await getOffer(order.sku)).unitCents',
    ),
    wrong(
      'keeps the current description',
      'description: order.description',
      'description: (await getOffer(order.sku)).description',
    ),
  ],
  'communication/synchronous-or-asynchronous': tasks.acknowledgment,
  'communication/api-versioning': tasks.oldVersionRoute,
  'communication/grpc-and-protocol-buffers': tasks.protoFields,
  'api-gateways/gateway-aggregation': tasks.optionalReviews,
  'api-gateways/gateway-offloading': [
    wrong('admits only strangers', '= timingSafeEqual(', '= !timingSafeEqual('),
    wrong('admits no request', secretTest, 'false'),
    wrong('accepts any secret', secretTest, "c.req.header('x-gateway-secret') !== undefined"),
  ],
  'api-gateways/backends-for-frontends': tasks.mobileRequest,
  'api-gateways/the-service-aggregator': [
    wrong('waits for the price first', "  get<Price>('price')", "await get<Price>('price')"),
    wrong(
      'swaps two results',
      allCalls,
      "const [price, reviews, stock] = await Promise.all([get('price'),",
    ),
  ],
  'api-gateways/service-registry': [
    wrong('keeps only empty results', 'listed.length > 0', 'listed.length === 0'),
    wrong('never replaces them', 'listed.length > 0', 'addresses.length === 0'),
  ],
  'messaging/one-receiver-or-several': [
    wrong('does not bind the queue', /await channel.bindQueue\('emails'.*/, ''),
    wrong('consumes the old queue', "consume('emails'", "consume('orders'"),
    correct('chooses another name', /'emails'/g, "'notifications'"),
  ],
  'messaging/kafka-topics-and-partitions': tasks.partitionKey,
  'messaging/kafka-the-cluster': [wrong('waits for nothing', "'all' = 'all'", "'all' = '0'")],
  'messaging/rabbitmq-routing': [wrong('needs a region', "'order.#'", "'order.*.*'")],
  'messaging/rabbitmq-queues-and-exchanges': [
    wrong('keeps the queue', 'autoDelete: true', 'autoDelete: false'),
  ],
  'scaling/the-scale-cube': [
    wrong('reverses the condition', 'return shard ? inst', 'return !shard ? inst'),
    wrong('uses one shard', 'shardByShop.get(shop)', '[...shardByShop.values()][0]'),
  ],
  'scaling/stateless-and-stateful-scaling': [
    wrong('removes the item', /array_append\((array_remove.*?\)), \$2\)/, '$1'),
    correct('only appends', 'array_remove(items, $2)', 'items'),
    wrong('keeps only the new item', 'array_remove(items, $2)', 'items[:0]'),
  ],
  'data-management/private-or-shared-databases': tasks.orderEvent,
  'data-management/polyglot-persistence': [
    wrong('omits the ID', /(DOCUMENTS_URL\}\/products\/).*`/, '$11`'),
  ],
  'data-management/sagas': [
    wrong('reserves again', "tx.send('stock.release'", "tx.send('stock.reserve'"),
    wrong(
      'sends no items',
      "release', { orderId, items: order.items",
      "release', { orderId, items: []",
    ),
  ],
  'data-management/cap-theorem': tasks.singleSeller,
  'data-management/sharding': tasks.hashRing,
  'data-management/geosharding-at-tinder': [
    wrong('has no default', 'searches.get(cell) ?? 0', 'searches.get(cell)'),
    wrong('inverts the weight', 'searches.get(cell) ?? 0', '1 / (searches.get(cell) ?? 1)'),
  ],
  'data-management/cassandra': [
    wrong('omits the date', cassandraKeys, "['sensor'],\nclusteringKey: ['at']"),
    wrong('swaps the keys', cassandraKeys, "['at'],\nclusteringKey: ['sensor', 'date']"),
    correct('puts the date first', "['sensor', 'date']", "['date', 'sensor']"),
  ],
  'queries/cqrs-and-its-synchronization': tasks.commandQuery,
  'queries/event-sourcing': tasks.pastState,
  'queries/eventual-consistency': [
    wrong('does not send the token', 'token: this.token }', 'token: {} }'),
    wrong('does not keep the token', 'this.token = response.token', ''),
  ],
}
