/** Keys as the table writes them, as a keyboard sends them, and as a reader sees them. */

import { t } from '../i18n/translate.ts'
import type { Action } from './command-table.ts'

/** What of a keyboard event a chord is made of. */
export interface Press {
  key: string
  ctrlKey: boolean
  metaKey: boolean
  altKey: boolean
  shiftKey: boolean
}

/** The chord of a key press: `Mod+Shift+Enter`. Letters are upper case beside Mod or Alt. */
export function chordOf(press: Press, mac: boolean): string {
  const mod = mac ? press.metaKey : press.ctrlKey
  // The other of the two is no key of ours; with it held, nothing may start.
  const foreign = mac ? press.ctrlKey : press.metaKey
  const key = press.key === ' ' ? 'Space' : press.key
  const held = [...(foreign ? ['Foreign'] : []), ...(mod ? ['Mod'] : [])]
  // Shift is part of what a sign already says: `?`, `+`.
  if (press.shiftKey && (key.length > 1 || /[a-z]/i.test(key))) held.push('Shift')
  if (press.altKey) held.push('Alt')
  if (held.length > 0 && key.length === 1) return [...held, key.toUpperCase()].join('+')
  return [...held, key].join('+')
}

const signs: Readonly<Record<string, string>> = {
  ArrowRight: '→',
  ArrowLeft: '←',
  ArrowUp: '↑',
  ArrowDown: '↓',
  Enter: '↵',
}

const macSigns: Readonly<Record<string, string>> = { Mod: '⌘', Alt: '⌥', Shift: '⇧' }
/** Keys that have a name, which differs between keyboards. */
const named = {
  Mod: 'keys.ctrl',
  Alt: 'keys.alt',
  Shift: 'keys.shift',
  Escape: 'keys.escape',
  Space: 'keys.space',
  Tab: 'keys.tab',
  Home: 'keys.home',
  End: 'keys.end',
} as const

/** A chord as it is printed beside an action: `Ctrl K`, on a Mac `⌘K`. */
export function printChord(chord: string, mac: boolean): string {
  const [first = '', second] = chord.split(' ').map((part) => {
    const keys = part.split(/\+(?=.)/).map((key) => {
      if (mac && key in macSigns) return macSigns[key]
      return signs[key] ?? (key in named ? t(named[key as keyof typeof named]) : key.toUpperCase())
    })
    return keys.join(mac ? '' : ' ')
  })
  return second === undefined ? first : t('keys.then', { first, second })
}

/** A key that types a character, which a reader may switch off. */
export function isSingleKey(chord: string): boolean {
  return [...chord].length === 1
}

/**
 * The action a press starts. `typing`: the focus is where text goes. `taken`: a control has used
 * the key already.
 */
export function actionFor(
  table: readonly Action[],
  chord: string,
  at: { typing: boolean; taken: boolean; singleKeys: boolean },
): Action | undefined {
  const action = table.find(({ keys, where }) => where !== 'told' && keys.includes(chord))
  if (!action) return undefined
  if (action.where === 'anywhere') return action
  if (at.typing || at.taken) return undefined
  return isSingleKey(chord) && !at.singleKeys ? undefined : action
}
