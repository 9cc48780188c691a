import DataLoader from 'dataloader'
import { buildSchema, type ExecutionResult, graphql, parse, printSchema, subscribe } from 'graphql'
import { fail, wait } from './support.ts'

const schema = buildSchema(`
  type Item { id: Int!, price: Int, stock: Int }
  type Query { items(first: Int = 2): [Item!]! }
  type Mutation { add(amount: Int!): Int }
  type Subscription { tick: Int }
`)

export async function probe() {
  const batches: number[][] = []
  const prices = new DataLoader(async (ids: readonly number[]) => {
    batches.push([...ids])
    await wait(5)
    return ids.map((id) => id * 100)
  })
  let total = 0
  const rootValue = {
    items: ({ first }: { first: number }) =>
      Array.from({ length: first }, (_, id) => ({ id, price: () => prices.load(id), stock: fail })),
    async add({ amount }: { amount: number }) {
      await wait(amount)
      total += amount
      return total
    },
    async *tick() {
      for (const tick of [1, 2]) yield await wait(3).then(() => ({ tick }))
    },
  }
  const run = (source: string, variableValues = {}) =>
    graphql({ schema, source, rootValue, variableValues })
  const ticks = []
  const stream = await subscribe({ schema, document: parse('subscription { tick }'), rootValue })
  for await (const tick of stream as AsyncIterable<ExecutionResult>) ticks.push(tick)
  return {
    query: await run('query ($n: Int) { items(first: $n) { id ...on Item { price } } }', { n: 3 }),
    batches,
    partial: await run('{ items(first: 1) { id stock } }'),
    mutations: await run('mutation { a: add(amount: 9) b: add(amount: 1) }'),
    invalid: [await run('{ items { prize } }'), await run('{')],
    introspection: await run('{ __type(name: "Item") { fields { name } } }'),
    printed: printSchema(schema),
    ticks,
  }
}
