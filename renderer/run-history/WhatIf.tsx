import { Fragment } from 'react'
import { isDown } from '../../app/trace/indexes/outages.ts'
import { formatCount } from '../../app/trace/text/format-value.ts'
import { useActions } from '../commands/command-registry.ts'
import { MenuAt, MenuHead, MenuItem, MenuLine } from '../controls/Menu.tsx'
import { useStore } from '../create-store.ts'
import { runStore } from '../current-run/run-store.ts'
import { t } from '../i18n/translate.ts'
import { showNotice } from '../store/client.ts'
import { branchOff, openWhatIf, whatIfStore, whatIfsHere } from './branch.ts'

/** A menu of alternative outcomes for the event at the cursor. */
export function WhatIf() {
  const at = useStore(whatIfStore, (state) => state.at)
  useActions({ 'what-if': openAtPlayhead })
  const close = () => whatIfStore.set({ at: null })
  return (
    <MenuAt at={at} label={t('runs.whatIf')} onClose={close}>
      {at !== null && <Choices />}
    </MenuAt>
  )
}

function Choices() {
  const { cursorRow } = runStore.state
  const options = whatIfsHere()
  return (
    <>
      <MenuHead>{t('runs.whatIfAtEvent', { event: formatCount(cursorRow) })}</MenuHead>
      {options.length === 0 && (
        <MenuItem disabled onSelect={() => {}}>
          {explainNoOptions()}
        </MenuItem>
      )}
      {options.map((option, index) => (
        <Fragment key={option.label}>
          {index > 0 && options[index - 1]!.group !== option.group && <MenuLine />}
          <MenuItem onSelect={() => void branchOff(option)}>{option.label}</MenuItem>
        </Fragment>
      ))}
    </>
  )
}

function explainNoOptions(): string {
  const { result, reader, readings, cursorRow } = runStore.state
  if (result === null) return t('runs.onlyARunThatHas')
  if (result.host === 'threads') return t('runs.aMeasuredRunCannot')
  const lane = reader.instance(cursorRow)
  const down = readings.outages
    .at(cursorRow)
    .some((outage) => isDown(outage.kind) && outage.lane === lane)
  return down
    ? t('runs.isDownHereChoose', { name: reader.lane(lane).name })
    : t('runs.nothingCanGoOtherwise')
}

/** Opens the menu at the current step or, if there is none, at the time bar. */
function openAtPlayhead(): void {
  if (runStore.state.rows === 0) {
    showNotice(t('runs.thereIsNoEvent'))
    return
  }
  runStore.pause()
  const step = document.querySelector('.step.now') ?? document.querySelector('.time-bar')
  const { left, bottom } = step?.getBoundingClientRect() ?? { left: 100, bottom: 100 }
  openWhatIf({ x: left + 80, y: bottom })
}
