import { URLPattern } from 'node:url'
import { catchCode } from './support.ts'

export async function probe() {
  const orders = new URLPattern({ pathname: '/orders/:id(\\d+)/:part?' })
  const files = new URLPattern('/files/*', 'http://shop:8080', { ignoreCase: true })
  const match = orders.exec('http://shop/orders/7?full=1')!
  return {
    match,
    keys: [Object.keys(match), Object.keys(match.pathname), 'part' in match.pathname.groups],
    parts: [orders.pathname, orders.hostname, orders.hasRegExpGroups, files.port, `${files}`],
    tests: [
      orders.test('/orders/7/items', 'http://shop'),
      orders.test({ pathname: '/orders/x' }),
      orders.test(new URL('http://shop/orders/7') as never),
      orders.test('not a URL'),
      files.test('http://shop:8080/FILES/a'),
      new URLPattern().test(),
    ],
    others: [files.exec('/files/a/b', 'http://shop:8080'), orders.exec({ pathname: '/orders/1' })],
    errors: [
      catchCode(() => new URLPattern('/orders')),
      catchCode(() => new URLPattern({ pathname: '/:' })),
      catchCode(() => orders.test(7 as never)),
    ],
  }
}
