import { afterEach, expect, test } from 'vitest'
import type { MenuBarMenu, MenuCommand } from '../../../app/contract/desktop.ts'
import german from '../../base/i18n/de.json' with { type: 'json' }
import { setTranslationLanguage } from '../../base/i18n/translate.ts'
import { buildMenuBar, type MenuBarState } from './menu-bar.ts'

const homePage: MenuBarState = {
  isMac: false,
  theme: 'dark',
  hasHandler: () => true,
  hasLab: false,
  isRunning: false,
  pageCommands: [],
  hasFinishedRun: false,
  canGoBack: false,
  canGoForward: false,
  canUndoFault: false,
  canRedoFault: false,
  isTyping: false,
  hasSelection: false,
}

const flatten = (items: MenuBarMenu['items']): MenuCommand[] =>
  items.flatMap((item) => (item === '-' ? [] : 'items' in item ? flatten(item.items) : [item]))
const listItems = (changes: Partial<MenuBarState> = {}): MenuCommand[] =>
  buildMenuBar({ ...homePage, ...changes }).flatMap(({ items }) => flatten(items))

afterEach(() => setTranslationLanguage('en', {}))

test.each([false, true])('lists every item and shortcut once (macOS: %s)', (isMac) => {
  const items = listItems({ isMac })
  const keys = items.flatMap(({ id, chord }) => (chord ? [id, chord] : [id]))
  expect(keys).toEqual([...new Set(keys)])
  expect(keys).toEqual(expect.arrayContaining(['about', 'close', 'quit', 'paste', 'Mod+O']))
})

test.each([
  ['run', { hasLab: true }],
  ['stop', { hasLab: true, isRunning: true }],
  ['save-run', { hasFinishedRun: true }],
  ['go-back', { canGoBack: true }],
  ['undo', { canUndoFault: true }],
  ['paste', { isTyping: true }],
  ['copy', { hasSelection: true }],
])('enables %s only if it applies', (id, changes) => {
  const find = (items: MenuCommand[]) => items.find((item) => item.id === id)?.enabled
  expect([find(listItems()), find(listItems(changes))]).toEqual([false, true])
})

test('disables commands without a handler, and checks the current theme', () => {
  const items = listItems({ hasHandler: (id) => id !== 'save-pdf' })
  expect(items.find(({ id }) => id === 'save-pdf')?.enabled).toBe(false)
  expect(items.filter(({ checked }) => checked).map(({ id }) => id)).toEqual(['theme-dark'])
})

test.each([
  ['en', {}, '&File'],
  ['de', german, '&Datei'],
])('gives each menu its own access key in %s', (language, messages, first) => {
  setTranslationLanguage(language, messages)
  const labels = buildMenuBar(homePage).map(({ label }) => label)
  expect(labels[0]).toBe(first)
  expect(new Set(labels.map((label) => /&(.)/.exec(label)![1]!.toLowerCase())).size).toBe(6)
})
