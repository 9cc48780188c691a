import { parse, stringify, v1, v3, v4, v5, v6, v7, validate, version } from 'uuid'
import { catchCode } from './support.ts'

export async function probe() {
  const ordered = Array.from({ length: 20 }, () => v7())
  const ids = [v1(), v4(), v6(), v7()]
  const timestampMs = Number.parseInt(ordered[0]!.replace('-', '').slice(0, 12), 16)
  return {
    versions: ids.map(version),
    isValid: [...ids, 'x'].map(validate),
    isOrdered: ordered.join() === [...new Set(ordered)].sort().join(),
    ageMs: Date.now() - timestampMs,
    named: [v3('example.com', v3.DNS), v5('Grüße', v5.URL)],
    fromBytes: v4({ random: new Uint8Array(16).fill(7) }),
    isRestored: stringify(parse(ids[1]!)) === ids[1],
    invalid: catchCode(() => parse('x')),
  }
}
