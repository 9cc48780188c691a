import { Fragment, useState } from 'react'
import { isRealTimeHost } from '../../../app/model/protocol/run-types.ts'
import { ContextMenu, MenuHeading, MenuItem, MenuSeparator } from '../../base/controls/Menu.tsx'
import { t } from '../../base/i18n/translate.ts'
import { isLabOpen, labStore } from '../../base/store/lab.ts'
import { showNotice } from '../../base/store/rpc-client-and-notices.ts'
import { getActiveDescription } from '../../base/store/workspaces.ts'
import { createStore, useStore } from '../../create-store.ts'
import { runStore } from '../../workspace/current-run/run-store.ts'
import { canChangeSystem, listServicesWithCode } from '../../workspace/custom-labs/change-system.ts'
import { SystemMenuItems } from '../../workspace/custom-labs/SystemDialogs.tsx'
import { finishedRunCache } from '../../workspace/run-history/finished-runs.ts'
import { formatFaultDuration } from '../../workspace/run-settings/fault-descriptions.ts'
import { listPlannedFaults } from '../../workspace/run-settings/fault-plan.ts'
import {
  chooseFaultTiming,
  chooseFigureFaultTiming,
  type FigureMoment,
} from '../../workspace/run-settings/fault-targets.ts'
import { injectFault } from './inject-fault.ts'
import {
  formatMapFaultTarget,
  listMapFaultOptions,
  type MapFaultTarget,
} from './map-fault-options.ts'
import { listRelatedTargets } from './map-fault-targets.ts'

interface MenuRequest {
  /** The position in window pixels. */
  readonly at: { x: number; y: number }
  /** Null lets the user choose the target in the menu. */
  readonly target: MapFaultTarget | null
}

const menuStore = createStore<{ request: MenuRequest | null }>({ request: null })

/** Opens the fault menu and pauses playback, so that the fault starts at the displayed time. */
export function openMapFaultMenu(request: MenuRequest): void {
  if (runStore.state.recording) {
    showNotice(t('replay.noFaults'))
    return
  }
  runStore.pause()
  menuStore.set({ request })
}

/** Opens the list of all targets below a button, or else below the first one in the window. */
export function openFaultTargetMenu(
  button: Element | null = document.querySelector('[data-fault-button]'),
): void {
  const { left = 100, bottom = 100 } = button?.getBoundingClientRect() ?? {}
  openMapFaultMenu({ at: { x: left, y: bottom }, target: null })
}

let figureMoment: FigureMoment | null = null

/** While a figure is displayed, a new fault fits into the period that it shows. */
export function setFigureMoment(moment: FigureMoment | null): void {
  figureMoment = moment
}

/** The menu of faults for a node or link at the playhead. */
export function MapFaultMenu() {
  const request = useStore(menuStore, (state) => state.request)
  return (
    <ContextMenu
      at={request?.at ?? null}
      label={t('mapFaults.title')}
      onClose={() => menuStore.set({ request: null })}
    >
      {request !== null && <MenuContent initialTarget={request.target} />}
    </ContextMenu>
  )
}

function MenuContent({ initialTarget }: { initialTarget: MapFaultTarget | null }) {
  const [target, setTarget] = useState(initialTarget)
  const run = finishedRunCache.displayedRun
  if (run === undefined) return <Explanation text={t('mapFaults.needsFinishedRun')} />
  if (isRealTimeHost(run.result.host)) return <Explanation text={t('runs.branchNeedsSimulation')} />
  const { indexes, reader, messages, nowUs } = runStore.state
  const timing = figureMoment
    ? chooseFigureFaultTiming(reader, figureMoment)
    : chooseFaultTiming(reader, nowUs)
  // A figure shows its history, so it keeps its moment even if the fault starts earlier.
  const shownUs = figureMoment && Math.round(figureMoment.nowMs * 1_000)
  const { restartDelaysMs } = getActiveDescription(labStore.get()) ?? {}
  const planned = listPlannedFaults().map(({ fault }) => fault)
  const options =
    target === null
      ? []
      : listMapFaultOptions({ ...timing, indexes, messages, planned, restartDelaysMs }, target)
  const related = listRelatedTargets(indexes, target)
  const time = formatFaultDuration(timing.atMs)
  const subject = target?.kind === 'link' && target.to.kind === 'database' ? target.to : target
  const name = subject && formatMapFaultTarget(reader, subject)
  const lab = labStore.get()
  const lane = target?.kind === 'lanes' ? reader.lane(target.lanes[0]!) : undefined
  const services = isLabOpen(lab) && canChangeSystem(lab) ? listServicesWithCode(lab.contents) : []
  const service = services.find((candidate) => candidate === lane?.service)
  return (
    <Fragment key={name}>
      <MenuHeading>
        {name === null ? t('mapFaults.chooseTarget') : t('mapFaults.heading', { name, time })}
        {name !== null && timing.isMoved && (
          <small className="menu-note">{t('mapFaults.movedFromEnd')}</small>
        )}
      </MenuHeading>
      {target !== null && options.length === 0 && <Explanation text={t('mapFaults.noFaults')} />}
      {options.map((option, index) => (
        <Fragment key={index}>
          {index > 0 && options[index - 1]!.group !== option.group && <MenuSeparator />}
          <MenuItem onSelect={() => injectFault(option, shownUs)}>{option.label}</MenuItem>
        </Fragment>
      ))}
      {target !== null && related.length > 0 && <MenuSeparator />}
      {related.map((node, index) => (
        <MenuItem key={index} replacesItems onSelect={() => setTarget(node)}>
          {formatMapFaultTarget(reader, node)}
        </MenuItem>
      ))}
      {service && (
        <>
          <MenuSeparator />
          <SystemMenuItems service={service} />
        </>
      )}
    </Fragment>
  )
}

function Explanation({ text }: { text: string }) {
  return (
    <MenuItem disabled onSelect={() => {}}>
      {text}
    </MenuItem>
  )
}
