/** Cards that a reader makes of a run in which something broke, with the schedule that broke it. */
import type { BrokenRun, StudyCard } from '../../app/contract/study.ts'
import type { CheckResult } from '../../app/protocol/run.ts'
import { failuresOf } from '../current-run/failures.ts'
import { runStore } from '../current-run/run-store.ts'
import { t } from '../i18n/translate.ts'
import { measuredReason } from '../run-settings/threads-notice.ts'
import { client, tell, tellFailure } from '../store/client.ts'
import { scenarioNamed } from '../store/lab.ts'
import { mine, pattern } from '../store/variant-files.ts'
import { viewStore } from '../store/view.ts'
import { loadStudy, studyStore } from './study.ts'

/** Begins a card of the check that failed, or of the first that did; says so if none can be. */
export function draftCard(failed?: CheckResult): void {
  const { result, spec, rows } = runStore.state
  const check = failed ?? failuresOf(result?.checks ?? [], rows)[0]?.check
  if (result === null || spec === null || check === undefined) {
    tell(t('study.nothingFailedHereThat'))
    return
  }
  if (result.host === 'threads') {
    tell(measuredReason())
    return
  }
  studyStore.set({ draft: cardOf(check) })
  viewStore.set({ dialog: 'new-card' })
}

/** The card as it is offered: the reader may word it anew. */
function cardOf(check: CheckResult): StudyCard {
  const { reader, readings, rows, cursorRow } = runStore.state
  const spec = runStore.state.spec!
  const broken = check.witness?.event || rows
  // Who has wound back asks from there.
  const before = readings.steps.neighbour(broken, -1) || broken - 1
  const event = cursorRow > 0 && cursorRow < broken ? cursorRow : Math.max(1, before)
  const { lab, variant, base = pattern, scenario, seed, history: _, host: __, ...rest } = spec
  const title = scenarioNamed(scenario)?.title ?? scenario
  const shipped = variant === mine ? base : variant
  const run: BrokenRun = { ...rest, variant: shipped, scenario, seed, event, check: check.name }
  const atMs = (reader.time(event) / 1_000).toFixed(3)
  const because = check.witness?.because ?? t('study.itDidNotHold')
  return {
    lab,
    question: t('study.seedWhatBreaksAfter', { title, variant, seed, atMs }),
    answer: t('study.fails', { name: check.name, because: because.replace(/\.$/, '') }),
    run,
  }
}

/** Keeps a card of one's own. */
export async function keepCard(card: StudyCard): Promise<void> {
  try {
    await client().keepCard(card)
    await loadStudy()
    tell(t('study.theCardIsKept'))
  } catch (error) {
    tellFailure(error, 'cards')
  }
}

/** Removes a card of one's own, which can be had back. */
export async function removeCard({ lab, question }: StudyCard): Promise<void> {
  try {
    const { card } = await client().removeCard({ lab, question })
    await loadStudy()
    if (card === null) return
    tell(t('study.theCardIsGone'), {
      action: { label: t('study.undo'), run: () => void keepCard(card) },
    })
  } catch (error) {
    tellFailure(error, 'cards')
  }
}
