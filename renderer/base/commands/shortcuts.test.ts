import { expect, onTestFinished, test, vi } from 'vitest'
import { t } from '../i18n/translate.ts'
import { type CommandDefinition, commandTable } from './command-table.ts'
import {
  findCommandForChord,
  formatKeyChord,
  isSingleKeyShortcut,
  keyPressToChord,
} from './key-chord.ts'

const table: readonly CommandDefinition[] = commandTable
const noModifiers = { ctrlKey: false, metaKey: false, altKey: false, shiftKey: false }
const idleContext = { typing: false, taken: false, singleKeys: true }

test('has no duplicate chords, command IDs, or labels', () => {
  const chords = table.flatMap(({ keys }) => keys)
  expect(chords.filter((chord, index) => chords.indexOf(chord) !== index)).toEqual([])
  const ids = table.map(({ id }) => id)
  expect(new Set(ids).size).toBe(ids.length)
  const labels = commandTable.map(({ id }) => t(`actions.${id}`))
  expect(new Set(labels).size).toBe(ids.length)
})

test('has no duplicate chords on macOS', async () => {
  vi.doMock('../../platform.ts', () => ({ isMacOS: true, isDesktopApp: true }))
  onTestFinished(() => vi.doUnmock('../../platform.ts'))
  vi.resetModules()
  const onMacOS = await import('./command-table.ts')
  const chords = onMacOS.commandTable.flatMap<string>(({ keys }) => keys)
  expect(chords).toContain('Shift+F9')
  expect(chords).toEqual([...new Set(chords)])
})

test('defines only chords that a key press can produce', () => {
  const toKeyPress = (chord: string) => {
    const parts = chord.split(/\+(?=.)/)
    const key = parts.at(-1)!
    return {
      key: key === 'Space' ? ' ' : key,
      ctrlKey: parts.includes('Mod'),
      metaKey: false,
      altKey: parts.includes('Alt'),
      shiftKey: parts.includes('Shift'),
    }
  }
  for (const { keys, scope } of table) {
    if (scope === 'display-only') continue
    for (const chord of keys) expect(keyPressToChord(toKeyPress(chord), false)).toBe(chord)
  }
})

test('never uses a printable character as a global shortcut', () => {
  const bad = table.filter(
    ({ scope, keys }) => scope === 'anywhere' && keys.some(isSingleKeyShortcut),
  )
  expect(bad).toEqual([])
})

test('maps Mod to Cmd on macOS and to Ctrl elsewhere, and marks the other modifier as foreign', () => {
  expect(keyPressToChord({ ...noModifiers, key: 'k', ctrlKey: true }, false)).toBe('Mod+K')
  expect(keyPressToChord({ ...noModifiers, key: 'k', metaKey: true }, true)).toBe('Mod+K')
  expect(keyPressToChord({ ...noModifiers, key: 'k', ctrlKey: true }, true)).toBe('Foreign+K')
  const bracket = { ...noModifiers, key: '[', altKey: true }
  expect(keyPressToChord(bracket, true)).toBe('[')
  expect(keyPressToChord({ ...bracket, ctrlKey: true }, false)).toBe('[')
  expect(keyPressToChord({ ...noModifiers, key: '?', shiftKey: true }, false)).toBe('?')
  expect(keyPressToChord({ ...noModifiers, key: 'F6', shiftKey: true }, false)).toBe('Shift+F6')
})

test("formats a chord with the platform's key names", () => {
  expect(formatKeyChord('Mod+Shift+Enter', false)).toBe('Ctrl Shift ↵')
  expect(formatKeyChord('Mod+K', true)).toBe('⌘K')
  expect(formatKeyChord('Escape Tab', false)).toBe('Esc then Tab')
  expect(formatKeyChord('Mod++', false)).toBe('Ctrl +')
})

test('ignores a window shortcut while the user is typing or after a control handled the key', () => {
  expect(findCommandForChord(table, 'Space', idleContext)?.id).toBe('play')
  expect(findCommandForChord(table, 'Space', { ...idleContext, typing: true })).toBeUndefined()
  expect(findCommandForChord(table, 'ArrowRight', { ...idleContext, taken: true })).toBeUndefined()
  expect(findCommandForChord(table, 'Mod+Enter', { ...idleContext, typing: true })?.id).toBe('run')
})

test('keeps other shortcuts active when single-key shortcuts are disabled', () => {
  expect(findCommandForChord(table, 'n', { ...idleContext, singleKeys: false })).toBeUndefined()
  expect(findCommandForChord(table, 'F8', { ...idleContext, singleKeys: false })?.id).toBe(
    'next-failed',
  )
})
