import { afterEach, beforeEach, expect, test, vi } from 'vitest'
import { Terminal, type TerminalStream } from './terminal.ts'

class FakeOutput implements TerminalStream {
  pieces: string[] = []
  isTTY: boolean
  columns = 40
  hasRoom = true
  drained: () => void = () => {}
  constructor(isTTY: boolean) {
    this.isTTY = isTTY
  }
  write(text: string): boolean {
    this.pieces.push(text)
    return this.hasRoom
  }
  once(_event: 'drain', listener: () => void): void {
    this.drained = listener
  }
}

beforeEach(() => {
  vi.useFakeTimers()
})
afterEach(() => {
  vi.useRealTimers()
})

test('shows no progress for work that takes less than 300 ms', () => {
  const output = new FakeOutput(true)
  const end = new Terminal(output, output, {}).progress(() => 'working')
  vi.advanceTimersByTime(299)
  end()
  vi.advanceTimersByTime(10_000)
  expect(output.pieces).toEqual([])
})

test('rewrites, truncates, and clears the progress line on a terminal', () => {
  const output = new FakeOutput(true)
  let count = 0
  const end = new Terminal(output, output, {}).progress(() => `${++count} ${'x'.repeat(60)}`)
  vi.advanceTimersByTime(400)
  end()
  const line = (n: number) => `\r\x1b[2K${n} ${'x'.repeat(37)}`
  expect(output.pieces).toEqual([line(1), line(2), '\r\x1b[2K'])
})

test('prints progress only once without a terminal', () => {
  const output = new FakeOutput(false)
  const end = new Terminal(output, output, {}).progress(() => 'working')
  vi.advanceTimersByTime(60_000)
  end()
  expect(output.pieces).toEqual(['working\n'])
})

test('clears the progress line before printing and waits for a slow consumer', async () => {
  const out = new FakeOutput(false)
  const error = new FakeOutput(true)
  const terminal = new Terminal(out, error, {})
  terminal.progress(() => 'working')
  vi.advanceTimersByTime(300)
  await terminal.print('a', 'b')
  expect(error.pieces.at(-1)).toBe('\r\x1b[2K')
  expect(out.pieces).toEqual(['a\nb\n'])
  out.hasRoom = false
  let printed = false
  const printing = terminal.print('c').then(() => {
    printed = true
  })
  await Promise.resolve()
  expect(printed).toBe(false)
  out.drained()
  await printing
  expect(printed).toBe(true)
})

test('a terminal receives styles but no other codes, and a pipe receives the data', () => {
  const [screen, pipe] = [new FakeOutput(true), new FakeOutput(false)]
  const terminal = new Terminal(screen, pipe, {})
  const message = '\x1b[2Jfailed\x07'
  void terminal.print(terminal.style('red', message))
  terminal.printError(message)
  expect(screen.pieces).toEqual(['\x1b[31mfailed\\u0007\x1b[0m\n'])
  expect(pipe.pieces).toEqual([`${message}\n`])
})
