/** Lists answers to the tasks that several courses set. */
import { wrong } from './answer.ts'

export const commandQuery = [
  wrong('omits the version', 'select rating, version from', 'select rating from'),
  wrong('reads the other orders', 'reviews where order_id = $1', 'reviews where order_id <> $$1'),
]

export const orderEvent = [
  wrong('uses the new name', '{ id, item, amount })', '{ id, item, price: amount })'),
  wrong('omits the item', 'client, { id, item, amount }', 'client, { id, amount }'),
]

export const optionalReviews = [
  wrong('makes only the stock optional', "('reviews').catch(() => null)", "('reviews')"),
  wrong('never asks', "get<Reviews>('reviews').catch(() => null)", 'null'),
  wrong('leaves the stock required', "('stock').catch(() => null)", "('stock')"),
]

export const serverCount = [wrong('adds one server', 'shop: 3,', 'shop: 2,')]

export const oldVersionRoute = [
  wrong('omits the year', /name: `.*`/, 'name: title'),
  wrong('uses the new fields', /name: `.*`/, 'title, year'),
]

const fieldNumbers = /to = 2;\n\s*uint32 from = 1;/
export const protoFields = [
  wrong('renumbers only the payee', fieldNumbers, 'to = 6;\nuint32 from = 1;'),
  wrong('uses new numbers', fieldNumbers, 'to = 7;\nuint32 from = 6;'),
]

export const acknowledgment = [
  wrong('rejects the order', 'channel.ack(message)', 'channel.reject(message, true)'),
  wrong('passes no message', 'channel.ack(message)', 'channel.ack()'),
]

export const partitionKey = [
  wrong('uses a new key each time', 'key: movement.account', 'key: crypto.randomUUID()'),
  wrong('uses one key for all', 'key: movement.account', "key: 'account'"),
]

export const hashRing = [
  wrong('reverses the comparison', 'node.position >= position', 'node.position <= position'),
  wrong('needs an exact match', 'node.position >= position', 'node.position === position'),
]

export const singleSeller = [
  wrong('sells in the east', 'if (isLeader) return sell', 'if (!isLeader) return sell'),
  wrong('forwards nothing', /return call\(leader, 'buy'.*/, "throw new Error('No leader')"),
  wrong('forwards only the purchases', 'if (isLeader) return readStock()', 'return readStock()'),
]

export const catalogPrice = [
  wrong('omits the quotes', /"priceCents"( from products where)/, 'priceCents$1'),
  wrong('omits the alias', / as "priceCents"( from products where)/, '$1'),
  wrong('finds no product', 'from products where sku = $1', 'from products where name = $1'),
]

export const pastState = [
  wrong('reads all events', 'readEvents(account, 0, version)', 'readEvents(account, 0)'),
  wrong(
    'reads the later events',
    'readEvents(account, 0, version)',
    'readEvents(account, version)',
  ),
]

export const mobileRequest = [
  wrong('asks the web API once', '/mobile/categories/', '/web/categories/'),
  wrong('omits the category', /\/mobile\/categories\/.*`/, '/mobile/categories/`'),
]
