import { format, promisify } from 'node:util'

export async function probe() {
  const halve = promisify((n: number, done: (error: Error | null, half: number) => void) =>
    done(n % 2 === 0 ? null : new Error('odd'), n / 2),
  )
  return [await halve(4), await halve(3).catch(String), format('%s', Buffer.from('text'))]
}
