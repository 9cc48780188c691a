/** Puts a lab's figures on a page, with the app's styles and fonts. */
import { readFileSync } from 'node:fs'
import path from 'node:path'
import { type Browser, chromium } from '@playwright/test'
import { chromiumFlags, findBrowser } from '../e2e/browser.ts'
import type { DrawnFigure } from './draw-figures.tsx'

/** The smallest size that a kind must support, and its size in a window of 1440×900. */
export const figureSizes = { smallest: [800, 460], usual: [900, 660] } as const

const escapeHtml = (text: string) =>
  text.replace(/[&<"]/g, (letter) => `&#${letter.charCodeAt(0)};`)

/** `size` is an index into each figure's drawings. */
export function createFigureSheet(
  root: string,
  figures: readonly DrawnFigure[],
  {
    size,
    scheme = 'light',
    hasCaptions = true,
  }: { size: number; scheme?: string; hasCaptions?: boolean },
): string {
  const fonts = [
    ['Inter', 'inter'],
    ['JetBrains Mono', 'jetbrains-mono'],
  ].map(([family, name]) => {
    const file = `node_modules/@fontsource-variable/${name}/files/${name}-latin-wght-normal.woff2`
    const data = readFileSync(path.join(root, file), 'base64')
    return `@font-face { font-family: "${family}"; font-weight: 100 900; src: url(data:font/woff2;base64,${data}) }`
  })
  const styles = ['base/theme/tokens.css', 'base/theme/base.css', 'panes/figure/figure.css'].map(
    (file) => readFileSync(path.join(root, 'renderer', file), 'utf8'),
  )
  const layout = `html, body { height: auto; overflow: visible; background: var(--chrome) }
    section { display: grid; grid-template-columns: repeat(2, min-content); gap: 8px; width: max-content }
    figure { margin: 0; padding-block: 8px; background: var(--paper) }`
  const cells = figures.map(({ name, caption, notes, drawings }) => {
    const header = `<figcaption class="figure-caption"><span class="figure-run">${escapeHtml(name)}</span>
      <span class="figure-sentence">${escapeHtml(caption)}</span></figcaption>`
    return `<figure data-shot="${escapeHtml(name)}">${hasCaptions ? header : ''}${drawings[size]}
      <p class="figure-notes">${escapeHtml(notes.join(' '))}</p></figure>`
  })
  const sections = cells.flatMap((_, i) =>
    i % 4 ? [] : `<section>${cells.slice(i, i + 4).join('')}</section>`,
  )
  return `<html data-scheme="${scheme}"><style>${[...fonts, ...styles, layout].join('\n')}</style>${sections.join('')}`
}

export async function launchSheetBrowser(): Promise<Browser> {
  const { executablePath, environment } = await findBrowser()
  const env = { ...process.env, ...environment }
  return chromium.launch({ executablePath, env, args: [...chromiumFlags] })
}
