import { Fragment } from 'react'
import { isDown } from '../../app/trace/indexes/outages.ts'
import { grouped } from '../../app/trace/text/format-value.ts'
import { useActions } from '../commands/command-registry.ts'
import { MenuAt, MenuHead, MenuItem, MenuLine } from '../controls/Menu.tsx'
import { useStore } from '../create-store.ts'
import { runStore } from '../current-run/run-store.ts'
import { t } from '../i18n/translate.ts'
import { tell } from '../store/client.ts'
import { branchOff, openWhatIf, whatIfStore, whatIfsHere } from './branch.ts'

/** The menu of what could have gone otherwise at the event at the cursor. */
export function WhatIf() {
  const at = useStore(whatIfStore, (state) => state.at)
  useActions({ 'what-if': openBesidePlayhead })
  const close = () => whatIfStore.set({ at: null })
  return (
    <MenuAt at={at} label={t('runs.whatIf')} onClose={close}>
      {at !== null && <Choices />}
    </MenuAt>
  )
}

function Choices() {
  const { cursorRow } = runStore.state
  const all = whatIfsHere()
  return (
    <>
      <MenuHead>{t('runs.whatIfAtEvent', { event: grouped(cursorRow) })}</MenuHead>
      {all.length === 0 && (
        <MenuItem disabled onSelect={() => {}}>
          {whyNothing()}
        </MenuItem>
      )}
      {all.map((one, index) => (
        <Fragment key={one.label}>
          {index > 0 && all[index - 1]!.group !== one.group && <MenuLine />}
          <MenuItem onSelect={() => void branchOff(one)}>{one.label}</MenuItem>
        </Fragment>
      ))}
    </>
  )
}

function whyNothing(): string {
  const { result, reader, readings, cursorRow } = runStore.state
  if (result === null) return t('runs.onlyARunThatHas')
  if (result.host === 'threads') return t('runs.aMeasuredRunCannot')
  const lane = reader.instance(cursorRow)
  const down = readings.outages.at(cursorRow).some((one) => isDown(one.kind) && one.lane === lane)
  return down
    ? t('runs.isDownHereChoose', { name: reader.lane(lane).name })
    : t('runs.nothingCanGoOtherwise')
}

/** Where the eye is: at the step in question, else at the time bar. */
function openBesidePlayhead(): void {
  if (runStore.state.rows === 0) {
    tell(t('runs.thereIsNoEvent'))
    return
  }
  runStore.pause()
  const step = document.querySelector('.step.now') ?? document.querySelector('.time-bar')
  const { left, bottom } = step?.getBoundingClientRect() ?? { left: 100, bottom: 100 }
  openWhatIf({ x: left + 80, y: bottom })
}
