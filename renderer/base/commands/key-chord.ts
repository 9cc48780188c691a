/** Converts keyboard events to chords such as `Mod+K`, and formats chords for display. */

import { t } from '../i18n/translate.ts'
import type { CommandDefinition } from './command-table.ts'

/** The fields of a keyboard event that determine a chord. */
export interface KeyPress {
  key: string
  ctrlKey: boolean
  metaKey: boolean
  altKey: boolean
  shiftKey: boolean
}

/**
 * Returns the chord for a key press, such as `Mod+Shift+Enter`. Letters are uppercase when a
 * modifier is held.
 */
export function keyPressToChord(press: KeyPress, mac: boolean): string {
  // Some keyboards type symbols such as `[` with Option, or with AltGr, which reports Ctrl and Alt.
  const typesSymbol = press.altKey && !press.metaKey && press.ctrlKey !== mac
  if (typesSymbol && /^[[\]{}@|\\~]$/.test(press.key)) return press.key
  const mod = mac ? press.metaKey : press.ctrlKey
  // No shortcut uses Ctrl on macOS or Meta elsewhere, so holding that key must prevent a match.
  const hasUnusedModifier = mac ? press.ctrlKey : press.metaKey
  const key = press.key === ' ' ? 'Space' : press.key
  const modifiers = [...(hasUnusedModifier ? ['Foreign'] : []), ...(mod ? ['Mod'] : [])]
  // Shift is omitted for symbols such as `?` and `+`, which already imply it.
  if (press.shiftKey && (key.length > 1 || /[a-z]/i.test(key))) modifiers.push('Shift')
  if (press.altKey) modifiers.push('Alt')
  if (modifiers.length > 0 && key.length === 1) return [...modifiers, key.toUpperCase()].join('+')
  return [...modifiers, key].join('+')
}

const keySymbols: Readonly<Record<string, string>> = {
  ArrowRight: '→',
  ArrowLeft: '←',
  ArrowUp: '↑',
  ArrowDown: '↓',
  Enter: '↵',
}

const macKeySymbols: Readonly<Record<string, string>> = { Mod: '⌘', Alt: '⌥', Shift: '⇧' }
/** Translation keys for the keys whose names depend on the keyboard's language. */
const keyNames = {
  Mod: 'keys.ctrl',
  Alt: 'keys.alt',
  Shift: 'keys.shift',
  Escape: 'keys.escape',
  Space: 'keys.space',
  Tab: 'keys.tab',
  Home: 'keys.home',
  End: 'keys.end',
} as const

/** Formats a chord for display: `Ctrl K`, or `⌘K` on macOS. */
export function formatKeyChord(chord: string, mac: boolean): string {
  const [first = '', second] = chord.split(' ').map((part) => {
    const keys = part.split(/\+(?=.)/).map((key) => {
      if (mac && key in macKeySymbols) return macKeySymbols[key]
      return (
        keySymbols[key] ??
        (key in keyNames ? t(keyNames[key as keyof typeof keyNames]) : key.toUpperCase())
      )
    })
    return keys.join(mac ? '' : ' ')
  })
  return second === undefined ? first : t('keys.then', { first, second })
}

/**
 * Returns whether the chord is a single printable character. The user can disable these shortcuts.
 */
export function isSingleKeyShortcut(chord: string): boolean {
  return [...chord].length === 1
}

/**
 * Finds the command that a chord triggers. `typing` means that a text field has focus, and `taken`
 * means that a control has already handled the key.
 */
export function findCommandForChord(
  table: readonly CommandDefinition[],
  chord: string,
  context: { typing: boolean; taken: boolean; singleKeys: boolean },
): CommandDefinition | undefined {
  const action = table.find(({ keys, scope }) => scope !== 'display-only' && keys.includes(chord))
  if (!action) return undefined
  if (action.scope === 'anywhere') return action
  if (context.typing || context.taken) return undefined
  return isSingleKeyShortcut(chord) && !context.singleKeys ? undefined : action
}
