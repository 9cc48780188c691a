import { type KeyboardEvent, useRef, useState } from 'react'
import { formatCount } from '../../../app/model/trace/text/format-value.ts'
import { useCommandHandlers } from '../../base/commands/command-registry.ts'
import { IconButton } from '../../base/controls/Button.tsx'
import { EmptyState } from '../../base/controls/EmptyState.tsx'
import { t } from '../../base/i18n/translate.ts'
import { userVariant } from '../../base/store/variant-files.ts'
import { getVariantLabel } from '../../base/store/variant-label.ts'
import { useStore } from '../../create-store.ts'
import { flattenRunTree, type RunTreeRow } from './branch-tree.ts'
import { type FinishedRunsState, finishedRunCache, type RunRecord } from './finished-runs.ts'
import { formatRunTimestamp, RunListColumns } from './RunListColumns.tsx'
import { stripVariantFromTitle } from './run-title.ts'
import { summarizeRunVerdict } from './saved-runs.ts'
import { removeCachedRun, showAdjacentRun, showCachedRun, showRootRun } from './select-run.ts'
import './runs.css'

/** Lists the lab's finished runs, with branches below their parents. */
export function FinishedRunList() {
  const history = useStore(finishedRunCache.store, (state) => state)
  if (history.runs.length === 0) {
    return (
      <EmptyState>
        <p>{t('runs.empty')}</p>
      </EmptyState>
    )
  }
  return <RunList finishedRuns={history} />
}

/** Registers the commands that switch between runs. */
export function useRunNavigationCommands(): void {
  useCommandHandlers({
    'next-run': () => showAdjacentRun(1),
    'previous-run': () => showAdjacentRun(-1),
    'original-run': showRootRun,
  })
}

function RunList({ finishedRuns: history }: { finishedRuns: FinishedRunsState }) {
  const list = useRef<HTMLUListElement>(null)
  const [renaming, setRenaming] = useState<number | null>(null)
  const { runs, displayedId, evictedTitles: evicted } = history
  const handleKeyDown = (event: KeyboardEvent) => {
    const buttons = [...(list.current?.querySelectorAll<HTMLElement>('.kept-name') ?? [])]
    const index = buttons.indexOf(document.activeElement as HTMLElement)
    if (index < 0) return
    const id = Number(buttons[index]!.dataset.run)
    if (event.key === 'ArrowDown') buttons[Math.min(buttons.length - 1, index + 1)]!.focus()
    else if (event.key === 'ArrowUp') buttons[Math.max(0, index - 1)]!.focus()
    else if (event.key === 'Home') buttons[0]!.focus()
    else if (event.key === 'End') buttons.at(-1)!.focus()
    else if (event.key === 'F2') setRenaming(id)
    else if (event.key === 'Delete' || event.key === 'Backspace') {
      buttons[index === 0 ? 1 : index - 1]?.focus()
      removeCachedRun(id)
    } else return
    event.preventDefault()
  }
  const finishRenaming = (id: number) => {
    setRenaming(null)
    requestAnimationFrame(() =>
      list.current?.querySelector<HTMLElement>(`[data-run="${id}"]`)?.focus(),
    )
  }
  return (
    <>
      <ul ref={list} className="kept" onKeyDown={handleKeyDown}>
        {flattenRunTree(runs).map((leaf) => (
          <li key={leaf.run.id}>
            <TreeLines leaf={leaf} />
            {renaming === leaf.run.id ? (
              <NameField run={leaf.run} onEnd={() => finishRenaming(leaf.run.id)} />
            ) : (
              <RunRow
                run={leaf.run}
                isDisplayed={leaf.run.id === displayedId}
                onRename={() => setRenaming(leaf.run.id)}
              />
            )}
          </li>
        ))}
      </ul>
      <p className="dim small">
        {t('runs.keyboardHelp', {
          runs: finishedRunCache.limits.runs,
          megabytes: finishedRunCache.limits.bytes >> 20,
        })}{' '}
        {evicted.length > 0 &&
          t('runs.removedFromHistory', {
            titles: evicted.slice(0, 3).join('; '),
            more: Math.max(0, evicted.length - 3),
          })}
      </p>
    </>
  )
}

/** Draws the tree lines that connect a run to its branches. */
function TreeLines({ leaf }: { leaf: RunTreeRow<RunRecord> }) {
  const { rails, last, run } = leaf
  if (run.branch === null) return null
  const x = 14 * rails.length + 6.5
  return (
    <svg className="rails" width={14 * (rails.length + 1)} height="36" aria-hidden="true">
      {rails.map((on, depth) => on && <path key={depth} d={`M${14 * depth + 6.5} 0V36`} />)}
      <path d={`M${x} 0V${last ? 18 : 36}M${x} 18H${x + 7}`} />
    </svg>
  )
}

function RunRow(props: { run: RunRecord; isDisplayed: boolean; onRename: () => void }) {
  const { run, isDisplayed, onRename } = props
  const { variant, code } = run.spec
  const label = getVariantLabel(variant, run.spec.scenario)
  const edited = variant !== userVariant && code !== undefined
  const when = run.branch
    ? t('runs.fromEvent', { event: formatCount(run.branch.event) })
    : formatRunTimestamp(run.at)
  return (
    <>
      <button
        type="button"
        className="kept-name"
        data-run={run.id}
        aria-current={isDisplayed ? 'true' : undefined}
        onClick={() => showCachedRun(run.id)}
      >
        <span className="cut" title={run.title}>
          {stripVariantFromTitle(run.title, label)}
        </span>
        <RunListColumns variant={label} edited={edited} when={when} {...summarizeRunVerdict(run)} />
      </button>
      <IconButton
        icon="pencil"
        size={12}
        label={t('runs.rename', { title: run.title })}
        onClick={onRename}
      />
      <IconButton
        icon="cross"
        size={12}
        label={t('runs.remove', { title: run.title })}
        onClick={() => removeCachedRun(run.id)}
      />
    </>
  )
}

function NameField({ run, onEnd }: { run: RunRecord; onEnd: () => void }) {
  const [name, setName] = useState(run.title)
  const end = (shouldSave: boolean) => {
    if (shouldSave) finishedRunCache.rename(run.id, name)
    onEnd()
  }
  return (
    <input
      className="field grow"
      aria-label={t('runs.nameOf', { title: run.title })}
      // biome-ignore lint/a11y/noAutofocus: the user opened this field to rename the run
      autoFocus
      value={name}
      maxLength={120}
      onFocus={(event) => event.target.select()}
      onChange={(event) => setName(event.target.value)}
      onBlur={() => end(true)}
      onKeyDown={(event) => {
        event.stopPropagation()
        if (event.key === 'Enter') end(true)
        else if (event.key === 'Escape') end(false)
        else return
        event.preventDefault()
      }}
    />
  )
}
