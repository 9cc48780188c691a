/**
 * Compares the utility modules with Node.js on seeded inputs, including absent and malformed ones.
 */
import net from 'node:net'
import path from 'node:path'
import querystring from 'node:querystring'
import url from 'node:url'
import util from 'node:util'
import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { isIP } from '../../app/simulation/platform/modules/utilities/is-ip.ts'
import { createPathModule } from '../../app/simulation/platform/modules/utilities/path.ts'
import { createQueryStringModule } from '../../app/simulation/platform/modules/utilities/querystring.ts'
import { createUrlModule } from '../../app/simulation/platform/modules/utilities/url.ts'
import { formatMessage } from '../../app/simulation/platform/sdk/inspect/format-message.ts'

type Task = (...args: never[]) => unknown

const join = (...tokens: string[]) => fc.string({ unit: fc.constantFrom(...tokens), maxLength: 9 })
const orAbsent = (values: fc.Arbitrary<unknown>) =>
  fc.oneof(
    { arbitrary: values, weight: 20 },
    { arbitrary: fc.constantFrom(undefined, null, 7), weight: 1 },
  )

const queries = join('a', 'b', '=', '&', '+', '%20', '%', '%E0%A4', '%C3%A9', 'é', '[]', ' ')
const paths = join('a', '.', '..', '/', '.csv', ' ')
const scalars = fc.constantFrom('a b', '', '12.5px', 0, 1.5, Number.NaN, true, null, undefined)
const records = fc.dictionary(queries, fc.oneof(scalars, fc.array(scalars)), { maxKeys: 3 })
const urls = fc
  .tuple(
    fc.constantFrom('', 'http://Shop', 'https://a:b@shop:3000', 'amqp://[::1]:5672'),
    join('a', '/', '?', '#', '=', '&', ' ', '%', '|', "'", '..'),
  )
  .map(([origin, rest]) => `${origin}/${rest}`)
const addresses = join('1', '256', '01', '.', ':', '::', 'ff:', '1:2:3:', '10.0.0.1', '%eth0')
const placeholders = join('%s', '%d', '%i', '%f', '%j', '%%', '%x', ' ')

function attempt(task: Task, args: unknown[]): unknown {
  try {
    return JSON.stringify(task(...(args as never[])))
  } catch (error) {
    return (error as { code?: string }).code
  }
}

const simulated = {
  path: createPathModule(),
  query: createQueryStringModule(),
  url: createUrlModule(),
}
const resolve = (...parts: string[]): string => path.posix.resolve('/', ...parts)

test.each<[string, Task, Task, fc.Arbitrary<unknown>[]]>([
  ['querystring.parse', simulated.query.parse, querystring.parse, [orAbsent(queries)]],
  ['querystring.unescape', simulated.query.unescape, querystring.unescape, [orAbsent(queries)]],
  ['querystring.stringify', simulated.query.stringify, querystring.stringify, [orAbsent(records)]],
  ['url.parse', simulated.url.parse, url.parse, [orAbsent(urls), fc.boolean()]],
  ['url.format', simulated.url.format, url.format, [orAbsent(urls)]],
  ['path.basename', simulated.path.basename, path.posix.basename, [orAbsent(paths)]],
  ['path.dirname', simulated.path.dirname, path.posix.dirname, [orAbsent(paths)]],
  ['path.normalize', simulated.path.normalize, path.posix.normalize, [orAbsent(paths)]],
  ['path.join', simulated.path.join, path.posix.join, [orAbsent(paths), orAbsent(paths)]],
  ['path.extname', simulated.path.extname, path.posix.extname, [orAbsent(paths)]],
  ['path.resolve', simulated.path.resolve, resolve, [orAbsent(paths), orAbsent(paths)]],
  [
    'path.relative',
    simulated.path.relative,
    (from: string, to: string) => path.posix.relative(resolve(from), resolve(to)),
    [paths, orAbsent(paths)],
  ],
  ['net.isIP', isIP, net.isIP, [orAbsent(addresses)]],
  [
    'util.format',
    (...parts) => formatMessage(parts),
    util.format,
    [orAbsent(placeholders), scalars, scalars],
  ],
])('%s agrees with Node.js', async (_, ours, original, parameters) => {
  const agrees = (args: unknown[]): void => {
    expect(attempt(ours, args)).toBe(attempt(original, args))
  }
  await fc.assert(fc.property(fc.tuple(...parameters), agrees), { numRuns: 1_000, seed: 1 })
})
