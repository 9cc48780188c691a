/** Adds the syntax of note-taking apps such as Obsidian to Markdown. */
import {
  type Lexer,
  type MarkedExtension,
  Tokenizer,
  type TokenizerAndRendererExtension,
  type Tokens,
} from 'marked'
import { escapeHtml, filterHtml, imageFilePattern } from './displayed-html.ts'

/** A longer paragraph is not parsed, because unmatched emphasis takes quadratic time. */
const maxInlineLength = 10_000
/** As in Pandoc, the spaces and digits around the dollar signs tell a formula from two prices. */
const formula = /\$[^\s$`](?:[^$`\n]*[^\s$`\\])?\$(?!\d)/.source

/** Defines syntax that a pattern recognizes, and whose HTML needs no further parsing. */
function defineInline(
  name: string,
  start: RegExp,
  pattern: RegExp,
  toHtml: (groups: string[], lexer: Lexer) => string | undefined,
): TokenizerAndRendererExtension {
  return {
    name,
    level: 'inline',
    start: (text) => start.exec(text)?.index,
    tokenizer(text) {
      const [raw, ...groups] = pattern.exec(text) ?? []
      if (raw === undefined) return undefined
      const html = toHtml(
        groups.map((group = '') => escapeHtml(group)),
        this.lexer,
      )
      return html === undefined ? undefined : { type: name, raw, html }
    },
    renderer: ({ html }) => html,
  }
}

function defineBlock(
  name: string,
  pattern: RegExp,
  toToken: (groups: string[], lexer: Lexer) => Partial<Tokens.Generic>,
): TokenizerAndRendererExtension {
  return {
    name,
    level: 'block',
    tokenizer(text) {
      const [raw, ...groups] = pattern.exec(text) ?? []
      return raw === undefined ? undefined : { type: name, raw, ...toToken(groups, this.lexer) }
    },
  }
}

function formatWikiLink([embed, target = '', label]: string[]): string {
  const file = target.replace(/(?<!&)#.*/, '')
  if (embed && imageFilePattern.test(file)) return `<img src="${file}">`
  return `<a ${embed ? 'data-embed ' : ''}href="${target}">${label || target}</a>`
}

const callout: TokenizerAndRendererExtension = {
  ...defineBlock(
    'callout',
    // As in any quotation, a line of prose continues the block even without its `>`.
    /^ {0,3}> ?\[!(\w)([\w-]*)(?:\|[^\]\n]*)?\](?!\()([-+]?) *(.*)((?:\n(?: {0,3}>|\p{L}).*)*)/u,
    ([initial = '', rest = '', fold, title, body = ''], lexer) => {
      const label = `${initial.toUpperCase()}${rest.toLowerCase()}${title && `: ${title}`}`
      const { top } = lexer.state
      lexer.state.top = true
      const tokens = lexer.blockTokens(body.replace(/^ {0,3}> ?/gm, ''), [])
      lexer.state.top = top
      return { fold, tokens, title: lexer.inline(label) }
    },
  ),
  renderer({ fold, title, tokens = [] }) {
    const label = `<strong>${this.parser.parseInline(title)}</strong>`
    const body = this.parser.parse(tokens)
    if (fold === '') return `<blockquote><p>${label}</p>${body}</blockquote>`
    const state = fold === '+' ? ' open' : ''
    return `<blockquote><details${state}><summary>${label}</summary>${body}</details></blockquote>`
  },
}

const footnote: TokenizerAndRendererExtension = {
  ...defineBlock(
    'footnote',
    /^ {0,3}\[\^([\w-]+)\]: *(.*(?:\n[ \t]+\S.*)*)/,
    ([label, text = ''], lexer) => {
      lexer.tokens.links[`^${label}`] = { href: '', title: text }
      return { label, tokens: lexer.inline(text) }
    },
  ),
  renderer({ label, tokens = [] }) {
    return `<p><small><sup>${label}</sup> ${this.parser.parseInline(tokens)}</small></p>`
  },
}

const highlight: TokenizerAndRendererExtension = {
  name: 'highlight',
  level: 'inline',
  start: (text) => /==\S/.exec(text)?.index,
  tokenizer(text) {
    const [raw, inner = ''] = /^==([^\s=](?:(?:[^=\n]|=(?!=))*[^\s=])?)==(?!\w)/.exec(text) ?? []
    return raw ? { type: 'highlight', raw, tokens: this.lexer.inlineTokens(inner) } : undefined
  },
  renderer({ tokens = [] }) {
    return `<mark>${this.parser.parseInline(tokens)}</mark>`
  },
}

export const notesSyntax: MarkedExtension = {
  renderer: {
    html: ({ text }) => filterHtml(text),
    // Without the white space, a quotation would join the words on both sides.
    br: () => '<br>\n',
    checkbox: ({ checked }) => (checked ? '☑ ' : '☐ '),
  },
  tokenizer: {
    /** Writers often omit the blank line between a tag and the next heading. */
    html(text) {
      const token = Tokenizer.prototype.html.call(this, text)
      if (token === undefined || token.pre || token.raw.includes('<!--')) return token
      const end = token.raw.search(/\n(?: {0,3}#{1,6} |[ \t]*<h[1-6]\b)/i)
      if (end < 0 || /<pre\b|```/i.test(token.raw.slice(0, end))) return token
      const raw = token.raw.slice(0, end + 1)
      return { ...token, raw, text: raw }
    },
  },
  hooks: {
    /** An asterisk in a formula must not end the emphasis around it. */
    emStrongMask: (text) =>
      text.replace(new RegExp(formula, 'g'), (source) => source.replace(/[*_~]/g, 'a')),
  },
  // The last extension has the highest priority.
  extensions: [
    callout,
    footnote,
    highlight,
    defineBlock(
      'htmlHeading',
      /^ {0,3}<h([1-6])\b[^>\n]*>(.+)<\/h\1> *(?=\n|$)/i,
      ([depth, text = ''], lexer) => ({
        type: 'heading',
        depth: Number(depth),
        text,
        tokens: lexer.inline(text),
      }),
    ),
    defineBlock('commentBlock', /^ {0,3}%%(?:[^%]|%(?!%))*%% *(?=\n|$)/, () => ({ type: 'space' })),
    defineBlock('formulaBlock', /^ {0,3}\$\$ *\n([^$]+)\n *\$\$ *(?=\n|$)/, ([text]) => ({
      type: 'code',
      text,
    })),
    defineInline(
      'wiki',
      /!?\[\[/,
      /^(!?)\[\[([^[\]|\n]+)(?:\|([^\]\n]*))?\]\](?!\()/,
      formatWikiLink,
    ),
    defineInline('footnoteMark', /\[\^/, /^\[\^([\w-]+)\]/, ([label], lexer) => {
      const text = lexer.tokens.links[`^${label}`]?.title
      return typeof text === 'string'
        ? `<sup title="${escapeHtml(text)}">${label}</sup>`
        : undefined
    }),
    defineInline('comment', /%%/, /^%%[\s\S]*?%%/, () => ''),
    // An exponent such as `^32` or `^n-1` is not the ID of a block.
    defineInline('blockId', /\s\^/, /^\s\^(?:[a-z]{3}|[a-z\d]{6})[a-z\d-]*$/i, () => ''),
    defineBlock('blockIdLine', /^\^[a-z\d-]{3,} *(?=\n|$)/i, () => ({ type: 'space' })),
    defineInline('formula', /\$/, new RegExp(`^(${formula})`), ([source]) => source),
    defineInline('displayFormula', /\$\$/, /^\$\$([^$]+)\$\$/, ([text]) => `<code>${text}</code>`),
    defineInline('long', /(?!)/y, new RegExp(`^([^]{${maxInlineLength},})`), ([text = '']) =>
      text.replaceAll('\n', '<br>'),
    ),
  ],
}
