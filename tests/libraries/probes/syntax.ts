/** Exercises `using`, `await using`, and the newer regular expressions. */
import { fail, settle, wait } from './support.ts'

let seen: unknown[] = []
const open = (name: string) => ({ name, [Symbol.dispose]: () => void seen.push(`close ${name}`) })
const connect = (name: string, finish: () => Promise<unknown> = async () => {}) => ({
  async [Symbol.asyncDispose]() {
    seen.push(`ending ${name}`)
    await finish()
    seen.push(`ended ${name}`)
  },
})

const programs: Record<string, () => unknown> = {
  order() {
    using first = open('a'),
      _second = open(`${first.name}b`)
    using _none = null
    return seen.push('body')
  },
  async mixed() {
    using _outer = open('a')
    await using _first = connect('b'),
      _second = open('c')
    using _inner = open('d')
    await using _third = connect('e')
    seen.push('body')
  },
  async nulls() {
    await using _first = null
    await using _second = undefined
    using _between = open('a')
    await using _third = null
  },
  async nullAfterResource() {
    await using _first = connect('a')
    await using _second = null
  },
  async loops() {
    for (using item of [open('a'), open('b')]) if (item.name === 'a') continue
    for (await using _item of [connect('c'), null]) seen.push('body')
    for await (await using _item of [connect('d')]) break
  },
  async generators() {
    async function* list() {
      await using _cursor = connect('a')
      yield* [1, 2]
    }
    for await (const item of list()) return item
    return 0
  },
  async suppressed() {
    try {
      await using _first = connect('a', fail)
      using _second = {
        [Symbol.dispose]() {
          throw new Error('second')
        },
      }
      throw new Error('body')
    } catch (thrown) {
      const { error, suppressed } = thrown as SuppressedError
      return [thrown, error, suppressed.error, suppressed.suppressed].map(String)
    }
  },
  async receiver() {
    const resource = {
      name: 'own',
      async [Symbol.asyncDispose]() {
        seen.push(this.name)
      },
    }
    await using _resource = resource
    resource[Symbol.asyncDispose] = async () => void seen.push('replaced')
  },
  notDisposable() {
    using _first = open('a')
    using _second = {} as Disposable
  },
  async notAnObject() {
    await using _number = 1 as never
  },
  async notAFunction() {
    await using _resource = { [Symbol.asyncDispose]: 1 } as never
  },
}

/** Returns the order of the calls, and the number of microtasks that the program takes. */
async function observe(program: () => unknown): Promise<unknown> {
  seen = []
  let isDone = false
  const result = settle((async () => program())()).finally(() => {
    isDone = true
  })
  let microtasks = 0
  for (; !isDone; microtasks++) await null
  return [await result, seen.join(), microtasks]
}

export async function probe() {
  const results: Record<string, unknown> = {}
  for (const [name, program] of Object.entries(programs)) results[name] = await observe(program)
  seen = []
  {
    await using _slow = connect('slow', () => wait(5))
  }
  return {
    ...results,
    waited: seen,
    modifiers: ['BEARER x', 'bearer X'].map((text) => /^(?i:bearer) x/.test(text)),
    duplicates: ['7', '#a'].map((text) => /(?<id>\d+)|#(?<id>\w+)/.exec(text)!.groups!.id),
  }
}
