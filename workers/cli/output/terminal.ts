import { removeTerminalCodes } from '../../../app/model/trace/remove-terminal-codes.ts'

/** The parts of a writable stream that {@link Terminal} uses. */
export interface TerminalStream {
  write(text: string): boolean
  once(event: 'drain', listener: () => void): unknown
  readonly isTTY?: boolean
  readonly columns?: number
}

/** Styles apply only if stdout is a terminal. */
export type TerminalStyle = 'bold' | 'dim' | 'red' | 'green' | 'yellow' | 'cyan'
const codes: Record<TerminalStyle, number> = {
  bold: 1,
  dim: 2,
  red: 31,
  green: 32,
  yellow: 33,
  cyan: 36,
}

const ownCode = new RegExp(`(\x1b\\[(?:0|${Object.values(codes).join('|')})m)`)

/** The delay before a progress line first appears. */
const progressAfterMs = 300
const progressEveryMs = 100

/** Writes results to stdout and all other messages to stderr. */
export class Terminal {
  readonly #out: TerminalStream
  readonly #error: TerminalStream
  readonly #useColor: boolean
  readonly #warnings = new Set<string>()
  #progressLine: string | null = null
  #clearProgress: (() => void) | null = null

  constructor(
    out: TerminalStream,
    error: TerminalStream,
    environment: Readonly<Record<string, string | undefined>>,
  ) {
    this.#out = out
    this.#error = error
    // Color is disabled if the variable is set and not empty. See https://no-color.org.
    this.#useColor = out.isTTY === true && (environment.NO_COLOR ?? '') === ''
  }

  /** The output width in columns. A pipe gets a fixed, generous width. */
  get width(): number {
    return this.#out.isTTY === true ? Math.max(60, this.#out.columns ?? 100) : 160
  }

  /** Applies a style, or returns the text unchanged if color is disabled. */
  style(style: TerminalStyle, text: string): string {
    return this.#useColor ? `\x1b[${codes[style]}m${text}\x1b[0m` : text
  }

  /** Writes lines to stdout. Resolves when the stream can accept more. */
  print(...lines: string[]): Promise<void> {
    this.#eraseProgress()
    const hasRoom = this.#write(this.#out, lines.map((line) => `${line}\n`).join(''))
    return hasRoom ? Promise.resolve() : new Promise((done) => this.#out.once('drain', done))
  }

  /** Writes a line to stderr. */
  printError(line: string): void {
    this.#eraseProgress()
    this.#write(this.#error, `${line}\n`)
  }

  /** Any text can come from lab code, so a terminal receives no codes except those of styles. */
  #write(stream: TerminalStream, text: string): boolean {
    if (stream.isTTY !== true) return stream.write(text)
    const parts = this.#useColor ? text.split(ownCode) : [text]
    return stream.write(
      parts.map((part, index) => (index % 2 === 1 ? part : removeTerminalCodes(part))).join(''),
    )
  }

  /** Writes a line to stderr, unless this method has already written it. */
  warnOnce(line: string): void {
    if (!this.#warnings.has(line)) this.printError(line)
    this.#warnings.add(line)
  }

  /**
   * Shows `line()` on stderr during a slow operation. On a terminal, the line is updated in place.
   * Otherwise, `withoutTerminal` determines whether it is printed once or never. Returns a function
   * that ends the display.
   */
  progress(line: () => string, withoutTerminal: 'once' | 'never' = 'once'): () => void {
    this.#clearProgress?.()
    const isTerminal = this.#error.isTTY === true
    if (!isTerminal && withoutTerminal === 'never') return () => {}
    let timer = setTimeout(show, progressAfterMs, this)
    function show(terminal: Terminal) {
      terminal.#show(line(), isTerminal)
      if (isTerminal) timer = setTimeout(show, progressEveryMs, terminal)
    }
    const end = () => {
      clearTimeout(timer)
      this.#eraseProgress()
      this.#clearProgress = null
    }
    this.#clearProgress = end
    return end
  }

  #show(line: string, inPlace: boolean): void {
    if (!inPlace) {
      this.#error.write(`${line}\n`)
      return
    }
    const maxWidth = Math.max(20, (this.#error.columns ?? 80) - 1)
    this.#error.write(`\r\x1b[2K${line.slice(0, maxWidth)}`)
    this.#progressLine = line
  }

  #eraseProgress(): void {
    if (this.#progressLine === null) return
    this.#error.write('\r\x1b[2K')
    this.#progressLine = null
  }
}
