/** Maps commands to their current handlers. A pane registers its handlers while it is mounted. */
import { useEffect, useRef } from 'react'
import { createStore } from '../../create-store.ts'
import { isMacOS } from '../../platform.ts'
import { preferencesStore } from '../store/preferences.ts'
import { type CommandId, commandTable, getCommandDefinition } from './command-table.ts'
import { findCommandForChord, formatKeyChord, keyPressToChord } from './key-chord.ts'

export type CommandHandlers = Partial<Record<CommandId, () => void>>

/** The handlers of the commands that are currently available. The command palette lists these. */
export const commandHandlersStore = createStore<{ handlers: ReadonlyMap<CommandId, () => void> }>({
  handlers: new Map(),
})

type Registration = ReadonlyMap<CommandId, () => void>

/** The registrations of the mounted components, in order of increasing priority. */
let registrations: readonly Registration[] = []
const fallbacks = new WeakSet<Registration>()

export const isHandledByPane = (id: CommandId): boolean =>
  registrations.some((handlers) => handlers.has(id) && !fallbacks.has(handlers))

function setRegistrations(next: readonly Registration[]): void {
  registrations = next
  commandHandlersStore.set({ handlers: new Map(next.flatMap((handlers) => [...handlers])) })
}

function useRegistration(handlers: CommandHandlers, isFallback: boolean): void {
  const latest = useRef(handlers)
  latest.current = handlers
  const ids = Object.keys(handlers).join(' ')
  useEffect(() => {
    const added = new Map<CommandId, () => void>()
    for (const id of (ids === '' ? [] : ids.split(' ')) as CommandId[])
      added.set(id, () => latest.current[id]?.())
    if (isFallback) fallbacks.add(added)
    setRegistrations(isFallback ? [added, ...registrations] : [...registrations, added])
    return () => setRegistrations(registrations.filter((other) => other !== added))
  }, [ids, isFallback])
}

/**
 * Registers handlers while the component is mounted. The most recent registration for a command
 * wins.
 */
export function useCommandHandlers(handlers: CommandHandlers): void {
  useRegistration(handlers, false)
}

/** Registers handlers that apply only while no pane has a handler for their command. */
export function useFallbackCommandHandlers(handlers: CommandHandlers): void {
  useRegistration(handlers, true)
}

/** A pane that takes longer than this to load no longer runs the command that opened it. */
const maxPaneLoadMs = 5_000

/** Calls `showPane`, and runs a command as soon as that pane has registered its handler. */
export function runCommandAfter(id: CommandId, showPane: () => void): void {
  const getHandler = () => commandHandlersStore.get().handlers.get(id)
  const fallback = getHandler()
  const unsubscribe = commandHandlersStore.subscribe(() => {
    if (getHandler() === undefined || getHandler() === fallback) return
    unsubscribe()
    // A menu is positioned at an element of the pane, which must be laid out first.
    requestAnimationFrame(() => runCommand(id))
  })
  setTimeout(unsubscribe, maxPaneLoadMs)
  showPane()
}

/** Runs a command, and returns false if it has no handler. */
export function runCommand(id: CommandId): boolean {
  const run = commandHandlersStore.get().handlers.get(id)
  run?.()
  return run !== undefined
}

/** Formats a command's primary shortcut, or returns undefined if it has none. */
export function formatShortcut(id: CommandId): string | undefined {
  const chord = getCommandDefinition(id).keys[0]
  return chord === undefined ? undefined : formatKeyChord(chord, isMacOS)
}

const textInputSelector =
  'input:not([type=range]), textarea, select, [contenteditable], .monaco-editor'
/** Matches controls that handle the arrow keys, Home, and End themselves. */
const navigableControlSelector = ['slider', 'tab', 'menu', 'listbox', 'separator', 'grid']
  .map((role) => `[role=${role}]`)
  .concat('input[type=range]')
  .join()

/** Handles keyboard shortcuts until the returned function is called. */
export function listenForShortcuts(): () => void {
  const handleKeyDown = (event: KeyboardEvent, isCapturePhase: boolean) => {
    const chord = keyPressToChord(event, isMacOS)
    const target = event.target instanceof Element ? event.target : document.body
    // A field can reserve chords in `data-chords`, which overrides even global shortcuts.
    const reservedChords = target.closest('[data-chords]')?.getAttribute('data-chords')?.split(' ')
    if (reservedChords?.includes(chord)) return
    // On a whiteboard, a word that misses its field must not open the instruments of a lab.
    const isLetter = /^(Shift\+)?[a-z]$/i.test(chord)
    if (isLetter && document.querySelector('[data-letter-shortcuts=off]')) return
    // The same applies to the space between the fields of a form.
    if (isLetter && target.closest('[data-letter-shortcuts=outside]')) return
    const action = findCommandForChord(commandTable, chord, {
      typing: target.closest(textInputSelector) !== null,
      taken: event.defaultPrevented || isHandledByControl(target, chord),
      singleKeys: preferencesStore.get().singleKeys,
    })
    if (!action || event.isComposing || (action.scope === 'anywhere') !== isCapturePhase) return
    const id = action.id as CommandId
    // A stray letter must not take the reader from a chapter to another screen.
    const isReading = document.querySelector('[data-letter-shortcuts=visible-panes]') !== null
    if (isLetter && isReading && !isHandledByPane(id)) return
    if (runCommand(id)) {
      event.preventDefault()
      event.stopPropagation()
    }
  }
  // Global shortcuts use the capture phase so that they run before the editor sees the key. Other
  // shortcuts use the bubble phase and run only if no control handled the key.
  const capture = (event: KeyboardEvent) => handleKeyDown(event, true)
  const bubble = (event: KeyboardEvent) => handleKeyDown(event, false)
  window.addEventListener('keydown', capture, { capture: true })
  window.addEventListener('keydown', bubble)
  return () => {
    window.removeEventListener('keydown', capture, { capture: true })
    window.removeEventListener('keydown', bubble)
  }
}

/** Returns whether the focused control handles the chord itself. */
function isHandledByControl(target: Element, chord: string): boolean {
  if (target.closest('[role=dialog]') !== null) return true
  const isNavigationKey = /Arrow|Home|End/.test(chord)
  if (isNavigationKey && target.closest(navigableControlSelector) !== null) return true
  const isActivationKey = chord === 'Space' || chord === 'Enter'
  return isActivationKey && target.closest('button, a, summary, [role=button], [role=tab]') !== null
}
