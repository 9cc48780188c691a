/** What the window itself does when a key or the palette asks for it. */

import { useActions } from '../commands/command-registry.ts'
import { nextSpeed } from '../current-run/playback.ts'
import { runStore } from '../current-run/run-store.ts'
import { restoreBelongings, saveBelongings } from '../export/import-export.ts'
import { t } from '../i18n/translate.ts'
import { runNow, stopRun } from '../run-settings/actions.ts'
import { tell } from '../store/client.ts'
import { prefer, preferencesStore } from '../store/preferences.ts'
import { drawSeed } from '../store/settings.ts'
import { type DialogId, showView, type View, viewStore, views } from '../store/view.ts'
import { saveForAnki } from '../study/save-cards.ts'
import { startRound } from '../study/study.ts'
import type { Layout } from './layout.ts'

/** Registers the window's actions, and those of its run's cursor. */
export function useWindowActions(layout: Layout): void {
  const open = (dialog: DialogId) => () => viewStore.set({ dialog })
  useActions({
    palette: open('palette'),
    keys: open('keys'),
    tour: open('tour'),
    about: open('about'),
    'simulation-page': open('simulation-page'),
    search: open('search'),
    catalogue: open('labs'),
    cards: () => void startRound(),
    'save-anki': () => void saveForAnki(),
    'save-data': () => void saveBelongings(),
    'restore-data': restoreBelongings,
    'next-pane': () => movePane(1, layout),
    'previous-pane': () => movePane(-1, layout),
    'theme-dark': () => prefer({ theme: 'dark' }),
    'theme-light': () => prefer({ theme: 'light' }),
    'theme-system': () => prefer({ theme: 'system' }),
    density: () =>
      prefer({ density: preferencesStore.get().density === 'compact' ? 'normal' : 'compact' }),
    'reset-layout': resetLayout,
  })
  useActions({
    run: runNow,
    stop: stopRun,
    'new-seed': drawSeed,
    play: () => runStore.togglePlay(),
    forward: () => runStore.step(1),
    back: () => runStore.step(-1),
    'forward-change': () => runStore.stepChange(1),
    'back-change': () => runStore.stepChange(-1),
    first: () => runStore.first(),
    last: () => runStore.last(),
    'next-failed': () => runStore.nextFailed(),
    faster: () => runStore.setSpeed(nextSpeed(runStore.state.speed, -1)),
    slower: () => runStore.setSpeed(nextSpeed(runStore.state.speed, 1)),
  })
}

/** Puts panes back where they began; what was can be had again. */
function resetLayout(): void {
  const { sizes } = preferencesStore.get()
  prefer({ sizes: {} })
  tell(t('app.theLayoutIsAs'), {
    action: { label: t('app.undo'), run: () => prefer({ sizes }) },
  })
}

/** Moves the focus to the next pane; where one view is seen, to the next view. */
function movePane(by: 1 | -1, layout: Layout): void {
  if (layout.columns === 'one') {
    const at = views.indexOf(viewStore.get().view)
    showView(views[(at + by + views.length) % views.length] as View)
    return
  }
  const goals = [...document.querySelectorAll<HTMLElement>('[data-pane]')].flatMap((pane) => {
    const inside = [...pane.querySelectorAll<HTMLElement>(focusable)]
    const goal = pane.tabIndex >= 0 ? pane : inside.find((one) => one.checkVisibility())
    return goal ? [{ pane, goal }] : []
  })
  if (goals.length === 0) return
  // The code is a pane within the stage: the innermost counts.
  const at = goals.findLastIndex(({ pane }) => pane.contains(document.activeElement))
  goals[(at + by + goals.length) % goals.length]!.goal.focus()
}

const focusable = '.native-edit-context, textarea, [tabindex="0"], button:not(:disabled)'
