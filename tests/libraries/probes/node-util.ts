import { format, promisify, types } from 'node:util'

export async function probe() {
  const halve = promisify((n: number, done: (error: Error | null, half: number) => void) =>
    done(n % 2 === 0 ? null : new Error('odd'), n / 2),
  )
  const bytes = new ArrayBuffer(2)
  const views = [new DataView(bytes), new Uint16Array(bytes), Buffer.from('text')]
  const values = [bytes, ...views, new Date(0), new Map(), /a/, new Set(), {}, null]
  const { isAnyArrayBuffer, isDataView, isDate, isMap, isRegExp, isSet, isUint8Array } = types
  const tests = [isAnyArrayBuffer, isDataView, isDate, isMap, isRegExp, isSet, isUint8Array]
  return [
    await halve(4),
    await halve(3).catch(String),
    format('%s', Buffer.from('text')),
    tests.map((test) => values.map((value) => test(value))),
  ]
}
