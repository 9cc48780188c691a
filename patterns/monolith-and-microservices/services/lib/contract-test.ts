import { call } from 'orrery'

/** An interaction has no `response` if the consumer ignores it. */
type Interaction = { method: string; request: object; response?: object }
export type Contract = { consumer: string; interactions: Interaction[] }
type Mismatch = { field: string; expected: string; actual: string }
type Failure = Mismatch & { consumer: string }

// The test sends the consumer's requests to a running provider.
// They have real effects, so use it only in a test environment.
export async function verifyContract(provider: string, contract: Contract): Promise<Failure[]> {
  const mismatches: Mismatch[] = []
  for (const { method, request, response } of contract.interactions) {
    try {
      const actual = await call(provider, method, request, { timeoutMs: 250 })
      if (response) mismatches.push(...findMismatches(response, actual, method))
    } catch (error) {
      mismatches.push({ field: method, expected: 'a response', actual: String(error) })
    }
  }
  return mismatches.map((mismatch) => ({ consumer: contract.consumer, ...mismatch }))
}

// Only the example's fields are compared, and only their types,
// so the provider can return other values and further fields.
function findMismatches(example: unknown, value: unknown, field: string): Mismatch[] {
  const [expected, actual] = [describeType(example), describeType(value)]
  if (expected !== actual) return [{ field, expected, actual }]
  if (Array.isArray(example) && Array.isArray(value))
    return value.flatMap((item, i) => findMismatches(example[0], item, `${field}[${i}]`))
  if (expected !== 'object') return []
  return Object.entries(example as object).flatMap(([name, child]) =>
    findMismatches(child, (value as Record<string, unknown>)[name], `${field}.${name}`),
  )
}

// An empty array has no items to compare, so it must not pass for
// an example that has some.
function describeType(value: unknown): string {
  if (Array.isArray(value)) return value.length === 0 ? 'empty array' : 'array'
  if (value === undefined) return 'missing'
  return value === null ? 'null' : typeof value
}
