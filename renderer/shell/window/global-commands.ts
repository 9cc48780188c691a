import { printCommandId } from '../../base/commands/application-commands.ts'
import {
  useCommandHandlers,
  useFallbackCommandHandlers,
} from '../../base/commands/command-registry.ts'
import { t } from '../../base/i18n/translate.ts'
import { labStore } from '../../base/store/lab.ts'
import { labLayoutStore } from '../../base/store/lab-layout.ts'
import { formatPageUrlHash } from '../../base/store/main-pages.ts'
import { preferencesStore, updatePreferences } from '../../base/store/preferences.ts'
import { formatRaceUrlHash } from '../../base/store/race-url.ts'
import { showNotice } from '../../base/store/rpc-client-and-notices.ts'
import { randomizeSeed } from '../../base/store/run-settings.ts'
import {
  type DialogId,
  showWindowView,
  type WindowViewId,
  windowViewIds,
  windowViewStore,
} from '../../base/store/window-view.ts'
import { useStore } from '../../create-store.ts'
import { exportUserData, startUserDataImport } from '../../panes/export/import-export.ts'
import { formatHelpUrlHash, licensesPage, manualStartPage } from '../../screens/help/help-url.ts'
import { exportCardsToAnki } from '../../screens/study/anki-export.ts'
import { draftBlankCard } from '../../screens/study/custom-cards.ts'
import { startReviewRound } from '../../screens/study/flashcard-store.ts'
import { stepPlaybackSpeed } from '../../workspace/current-run/playback.ts'
import { runStore } from '../../workspace/current-run/run-store.ts'
import { showEarlierWork } from '../../workspace/earlier-work/earlier-work.ts'
import { useOpenReplayCommands } from '../../workspace/replay/replay-actions.ts'
import { startNextRun, stopCurrentRun } from '../../workspace/run-settings/start-and-stop-run.ts'
import type { WindowLayout } from './choose-window-layout.ts'

/** Registers the global commands and the playback commands. */
export function useGlobalCommands(layout: WindowLayout): void {
  const open = (dialog: DialogId) => () => windowViewStore.set({ dialog })
  useOpenReplayCommands()
  usePrintLessonCommand()
  useCommandHandlers({
    'earlier-work': () => showEarlierWork(),
    palette: open('palette'),
    keys: open('keys'),
    about: open('about'),
    'simulation-page': open('simulation-page'),
    catalogue: open('labs'),
    cards: () => void startReviewRound(),
    'add-card': draftBlankCard,
    'review-page': () => showPage(formatPageUrlHash('review')),
    'race-page': () => showPage(formatRaceUrlHash()),
    'go-home': () => showPage('#/'),
    manual: () => showPage(formatHelpUrlHash({ page: manualStartPage })),
    'learner-guide': () => showPage(formatHelpUrlHash({ page: 'docs/learn/first-lab' })),
    'teacher-guide': () => showPage(formatHelpUrlHash({ page: 'docs/author/teaching' })),
    licenses: () => showPage(formatHelpUrlHash({ page: licensesPage })),
    'save-anki': () => void exportCardsToAnki(),
    'save-data': () => void exportUserData(),
    'restore-data': startUserDataImport,
    'next-pane': () => focusAdjacentPane(1, layout),
    'previous-pane': () => focusAdjacentPane(-1, layout),
    'theme-dark': () => updatePreferences({ theme: 'dark' }),
    'theme-light': () => updatePreferences({ theme: 'light' }),
    'theme-system': () => updatePreferences({ theme: 'system' }),
    density: () =>
      updatePreferences({
        density: preferencesStore.get().density === 'compact' ? 'normal' : 'compact',
      }),
    'reset-layout': resetLayout,
  })
  useFallbackCommandHandlers({
    search: open('search'),
    run: startNextRun,
    stop: stopCurrentRun,
    'new-seed': randomizeSeed,
    play: () => runStore.togglePlay(),
    forward: () => runStore.step(1),
    back: () => runStore.step(-1),
    'forward-change': () => runStore.stepChange(1),
    'back-change': () => runStore.stepChange(-1),
    first: () => runStore.first(),
    last: () => runStore.last(),
    'next-failed': () => runStore.nextFailed(),
    faster: () => runStore.setSpeed(stepPlaybackSpeed(runStore.state.speed, -1)),
    slower: () => runStore.setSpeed(stepPlaybackSpeed(runStore.state.speed, 1)),
  })
}

/** A menu can run a command while a dialog is open, which would cover the page. */
function showPage(hash: string): void {
  windowViewStore.set({ dialog: null })
  location.assign(hash)
}

/** A design challenge has no lesson. */
function usePrintLessonCommand(): void {
  const hasLesson = useStore(labStore, ({ contents }) => contents !== null && !contents.challenge)
  const print = async () => {
    const { contents } = labStore.get()
    const { printLesson } = await import('../../panes/lesson/print-lesson.tsx')
    await printLesson(contents!)
  }
  useCommandHandlers(hasLesson ? { [printCommandId]: print } : {})
}

/** Restores the default pane sizes and offers to undo that. */
function resetLayout(): void {
  const { sizes } = preferencesStore.get()
  updatePreferences({ sizes: {} })
  showNotice(t('app.layoutWasReset'), {
    action: { label: t('app.undo'), run: () => updatePreferences({ sizes }) },
  })
}

/**
 * Moves the focus to the next or previous pane. In the single-view layout, switches views instead.
 */
function focusAdjacentPane(by: 1 | -1, layout: WindowLayout): void {
  const { layout: id } = labLayoutStore.get()
  if (layout.columns === 'one' && id === 'read') {
    showWindowView(windowViewStore.get().view === 'note' ? 'run' : 'note')
    return
  }
  if (layout.columns === 'one' && id === 'explore') {
    const at = windowViewIds.indexOf(windowViewStore.get().view)
    showWindowView(
      windowViewIds[(at + by + windowViewIds.length) % windowViewIds.length] as WindowViewId,
    )
    return
  }
  const targets = [...document.querySelectorAll<HTMLElement>('[data-pane]')].flatMap((pane) => {
    if (pane.closest('[inert]')) return []
    // In the code pane, the focus goes to the editor instead of the file tabs above it.
    const inside = [...pane.querySelectorAll<HTMLElement>(focusable)].filter(
      (element) => element.closest('.file-tabs') === null,
    )
    const target = pane.tabIndex >= 0 ? pane : inside.find((element) => element.checkVisibility())
    return target ? [{ pane, goal: target }] : []
  })
  if (targets.length === 0) return
  // The code pane is nested in the simulation view, so the innermost pane is the current one.
  const at = targets.findLastIndex(({ pane }) => pane.contains(document.activeElement))
  targets[(at + by + targets.length) % targets.length]!.goal.focus()
}

const focusable = '.native-edit-context, textarea, [tabindex="0"], button:not(:disabled)'
