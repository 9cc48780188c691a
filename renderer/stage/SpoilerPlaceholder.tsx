import { runCommand } from '../commands/command-registry.ts'
import { Button } from '../controls/Button.tsx'
import { EmptyState } from '../controls/EmptyState.tsx'
import { useRun } from '../current-run/use-run.ts'
import { t } from '../i18n/translate.ts'

/** Replaces content that would reveal the answer to the lesson's question. */
export function SpoilerPlaceholder() {
  const isLifting = useRun(({ cover }) => cover?.isRevealing === true)
  if (isLifting) {
    return (
      <EmptyState>
        <p>{t('stage.predictionRunning')}</p>
      </EmptyState>
    )
  }
  return (
    <EmptyState>
      <p>{t('stage.hiddenUntilAnswered')}</p>
      <Button onClick={() => runCommand('uncover')}>{t('stage.skipQuestion')}</Button>
    </EmptyState>
  )
}
