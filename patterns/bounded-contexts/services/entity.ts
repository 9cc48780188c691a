import { call, handle, state, work } from 'orrery'

interface Part {
  title: string
  knows: string[]
  strangers: { service: string; noun: string }[]
}

// [3] The program of all fourteen services. Only what they know
// differs, and `home` says that.
const known = new Set<string>()
function learn(nouns: string[]) {
  for (const noun of nouns) known.add(noun)
  state.knows = [...known].join(', ')
}

handle('begin', async ({ title, knows, strangers }: Part) => {
  learn(knows)
  await work(1)
  for (const { service, noun } of strangers)
    await call(service, 'ask', { title, noun }, { timeoutMs: 500 })
  return { told: title }
})

handle('ask', async ({ noun }: { noun: string }) => {
  learn([noun])
  await work(1)
  return { [noun]: 'as you asked' }
})
