/**
 * Tokenizes a whole file, so that a section is parsed in its context: a link can be defined in
 * another section, and a heading inside `<details>` stays there. Inline markup takes most of the
 * time, so it is parsed only for the blocks that are displayed.
 */
import { decodeHTML } from 'entities/decode'
import { Lexer, Marked, type Token } from 'marked'
import { escapeHtml } from './displayed-html.ts'
import { notesSyntax } from './notes-syntax.ts'

/** A block at the top level of a file. `start` and `end` are offsets in the text. */
export interface NotesBlock {
  readonly token: Token
  readonly start: number
  readonly end: number
  /** The inline markup that has not been parsed yet. */
  readonly pending: Lexer['inlineQueue']
}

export const convertHtmlToText = (html: string): string =>
  decodeHTML(html.replace(/<(?:br|\/p|\/summary)>/g, '\n').replace(/<[^<>]*>/g, '')).trim()

const formatSource = (text: string): string => `<pre>${escapeHtml(text)}</pre>`

export class TokenizedNotes {
  readonly text: string
  readonly blocks: readonly NotesBlock[]
  readonly #keepsLines: boolean
  readonly #marked: Marked
  readonly #lexer: Lexer

  /** The lines of `text` must end with `\n`. `keepsLines` makes every line break count. */
  constructor(text: string, keepsLines: boolean) {
    this.text = text
    this.#keepsLines = keepsLines
    // Marked reports no positions, but it calls an extension at the start of every block.
    const starts: { offset: number; queued: number }[] = []
    const recordStart = (rest: string, tokens: Token[]): undefined => {
      if (tokens !== this.#lexer.tokens) return
      starts[tokens.length] = {
        offset: text.length - rest.length,
        queued: this.#lexer.inlineQueue.length,
      }
    }
    this.#marked = new Marked(notesSyntax, {
      breaks: keepsLines,
      extensions: [{ name: 'position', level: 'block', tokenizer: recordStart }],
    })
    this.#lexer = new Lexer(this.#marked.defaults)
    const { tokens, inlineQueue } = this.#lexer
    try {
      this.#lexer.blockTokens(text, tokens)
    } catch {
      // Very deep nesting overflows the parser's stack, so the remaining text appears as source.
      const raw = text.slice(starts[tokens.length]!.offset)
      tokens.push({ type: 'code', raw, text: raw })
    }
    starts[tokens.length] = { offset: text.length, queued: inlineQueue.length }
    this.blocks = tokens.map((token, index) => {
      const [own, next] = [starts[index]!, starts[index + 1]!]
      const pending = inlineQueue.slice(own.queued, next.queued)
      return { token, start: own.offset, end: next.offset, pending }
    })
  }

  /** Converts a range of the text to HTML, which the window then reduces to harmless elements. */
  render(start = 0, end = this.text.length): string {
    let html = ''
    for (let at = this.#findBlock(start); (this.blocks[at]?.start ?? end) < end; at++) {
      const block = this.blocks[at]!
      const part = this.text.slice(Math.max(start, block.start), Math.min(end, block.end))
      if (part.trim() === '' || block.token.type === 'space') continue
      const isWhole = start <= block.start && this.text.slice(end, block.end).trim() === ''
      html += isWhole ? this.#renderBlock(block) : this.#renderPart(block, part)
    }
    return html
  }

  renderInline(markdown: string): string {
    const tokens = this.#tokenizeInline(markdown, [])
    return this.#marked.Parser.parseInline(tokens, this.#marked.defaults)
  }

  /** Returns the index of the first block that ends after an offset. */
  #findBlock(offset: number): number {
    let [low, high] = [0, this.blocks.length]
    while (low < high) {
      const middle = (low + high) >> 1
      if (this.blocks[middle]!.end > offset) high = middle
      else low = middle + 1
    }
    return low
  }

  #tokenizeInline(markdown: string, tokens: Token[]): Token[] {
    // An unclosed tag must not affect whichever block is displayed next.
    Object.assign(this.#lexer.state, { inLink: false, inRawBlock: false })
    return this.#lexer.inlineTokens(markdown, tokens)
  }

  #renderBlock({ token, pending }: NotesBlock): string {
    try {
      for (const { src, tokens } of pending) this.#tokenizeInline(src, tokens)
      pending.length = 0
      return this.#marked.parser([token])
    } catch {
      return formatSource(token.raw)
    }
  }

  /** A block is divided only if its first line serves as a heading, or if it exceeds a page. */
  #renderPart({ token }: NotesBlock, part: string): string {
    if (token.type === 'code') return formatSource(part)
    const notes = new TokenizedNotes(part, this.#keepsLines)
    notes.#lexer.tokens.links = this.#lexer.tokens.links
    return notes.render()
  }
}
