/** Hangs the history of a failure below its machines, with the decisions that it passed through. */

import { type CSSProperties, Fragment, type KeyboardEvent, useMemo } from 'react'
import type { DesignResult } from '../../../../app/contract/challenges.ts'
import { usersService } from '../../../../app/design/challenge/count-calls.ts'
import { toDesignFile } from '../../../../app/design/challenge/design-workspace.ts'
import type { BoardPlace } from '../../../../app/design/whiteboard/board-types.ts'
import { findPlaces, generateDesign } from '../../../../app/design/whiteboard/generate-design.ts'
import type { SourceLocation } from '../../../../app/model/trace/source-lines.ts'
import { useElementSize } from '../../../base/controls/use-element-size.ts'
import { t } from '../../../base/i18n/translate.ts'
import { revealSourceLocation } from '../../../base/store/editor-position.ts'
import { showNotice } from '../../../base/store/rpc-client-and-notices.ts'
import { StoryDrawing } from '../../../panes/story/StoryDrawing.tsx'
import { openInTrace } from '../../../workspace/stepping/stepping-store.ts'
import { Cylinder } from '../drawing/MachineBox.tsx'
import { PartIcon } from '../drawing/PartIcon.tsx'
import { getServiceColor } from '../drawing/scene.ts'
import { select } from '../editing/board-actions.ts'
import { showFailingMoment } from '../model/challenge-store.ts'
import { type CondensedStory, condenseStory, findDatabase } from '../model/condense-story.ts'
import { describePlace, describeShards, describeSize } from '../model/describe-parts.ts'
import type { Design } from '../model/design.ts'
import { findBox, isSameBox } from '../model/design-graph.ts'
import { formatMachineName } from '../model/label-machine.ts'
import { quoteStep } from '../model/label-step.ts'
import { sum } from '../model/readings.ts'
import { getJudgedFiles, type StageResult, type StageState } from '../model/use-stage-state.ts'
import { leaveResult, viewStore } from '../model/view-store.ts'
import { MomentRow } from './MomentRow.tsx'
import './failure.css'

type Failure = NonNullable<DesignResult['failure']>

/** The decision has a column among the machines, none of which can have this name. */
const ownColumn = ':decision'

function moveFocus(event: KeyboardEvent): void {
  const step = { ArrowDown: 1, ArrowUp: -1 }[event.key]
  if (step === undefined) return
  const rows = [...event.currentTarget.querySelectorAll('li')]
  const index = rows.findIndex((row) => row.contains(event.target as Node))
  rows[index + step]?.querySelector('button')?.focus()
  event.preventDefault()
}

/** The decision lies beside the machine that ran its code, on the side of its message. */
function insertDecision({ columns, moments }: CondensedStory): string[] {
  const marked = moments.filter(({ isMarked }) => isMarked)
  const path =
    (marked.find((moment) => !moment.path.includes(usersService)) ?? marked[0])?.path ?? []
  const [from = columns.length - 1, to = from] = path.slice(-2).map((name) => columns.indexOf(name))
  return columns.toSpliced(to < from ? from : from + 1, 0, ownColumn)
}

const [timePx, minTextPx, minUnitPx, maxUnitPx] = [80, 420, 92, 180]

/** The decision needs more width than a machine. */
function placeColumns(names: readonly string[], column: string, widthPx: number) {
  const weights = names.map((name) => (name === column ? 1.2 : 1))
  const unitPx = Math.max(
    minUnitPx,
    Math.min(maxUnitPx, (widthPx - timePx - minTextPx) / sum(weights)),
  )
  return names.map((name, index) => {
    const width = weights[index]! * unitPx
    return { name, width, x: sum(weights.slice(0, index)) * unitPx + width / 2 }
  })
}

export function FailureHistory(props: {
  /** Absent outside the whiteboard, where the history links to nothing. */
  state?: StageState
  verdict: StageResult
  failure: Failure
  isDetailed: boolean
}) {
  const { state, verdict, failure, isDetailed } = props
  const { story, places, isConclusive } = failure
  const { design, result, isCurrent } = verdict
  const { ref, widthPx } = useElementSize<HTMLDivElement>()
  const board = design?.mode === 'board' ? design : null
  // Only a decision that the trace singles out gets a column.
  const place = isConclusive && places.length === 1 ? places[0] : undefined
  const decision = board && place && describePlace(board, place)
  const condensed = useMemo(() => design && condenseStory(design, failure), [design, failure])
  const hop = place?.type === 'hop' ? board?.board.routes[place.route]?.[place.index] : undefined
  // A decision about a machine takes the column of that machine.
  const machine =
    place?.type === 'machine' ? place.machine : ({ kind: 'cache', name: hop?.store ?? '' } as const)
  const shared = condensed?.columns.filter(
    (name) => board && isSameBox(machine, findBox(board, name)),
  )
  const column = shared?.length === 1 ? shared[0]! : ownColumn
  const names =
    condensed && decision && column === ownColumn
      ? insertDecision(condensed)
      : (condensed?.columns ?? [])
  const columns = placeColumns(names, column, widthPx)
  const part = hop?.part
  const showEvent = (event: number) => {
    if (!state) return
    const files = getJudgedFiles(verdict)
    const moment = result.requirements.find(
      (item) => item.id === failure.requirement && item.moment,
    )?.moment
    if (files && moment) {
      showFailingMoment(state.contents.summary.id, files, { ...moment, event })
      openInTrace(event)
    } else showNotice(t(state.interview ? 'interview.noTrace' : 'challenge.designChanged'))
  }
  const showCode = ({ file, line }: SourceLocation) => {
    if (board === null) return revealSourceLocation({ file: toDesignFile(file), line }, true)
    if (!isCurrent) return showNotice(t('challenge.designChanged'))
    const spans = generateDesign(board.kit, board.board, board.stage).design?.spans ?? []
    select(board, findPlaces(spans, toDesignFile(file), line)[0] ?? { type: 'board' }, false)
    viewStore.set({ tab: 'code' })
  }
  const openDecision = (target: BoardPlace) => {
    leaveResult()
    if (state && isCurrent) select(state.design, target, true)
  }
  const renderMachine = (name: string) =>
    name === column && decision ? (
      <button
        type="button"
        className="failure-decision"
        disabled={!state}
        onClick={() => openDecision(place)}
      >
        <b>
          {(part || place.type === 'table') && <PartIcon name={part ?? 'table'} />} {decision.title}
        </b>
        <strong>{t(state ? 'board.yourDecision' : 'workedAnswer.decision')}</strong>
      </button>
    ) : (
      <MachineHead design={design!} name={name} columns={names} />
    )
  const title = story.subject
    ? t('story.historyOf', { subject: story.subject })
    : t('story.history')
  const { moments = [], numbered = [] } = condensed ?? {}
  const lastMarked = moments.findLastIndex(({ isMarked }) => isMarked)
  const isDown = (name: string, index: number) =>
    moments
      .slice(0, index + 1)
      .some(({ path, untilEvent = 0 }) => path[0] === name && moments[index]!.event <= untilEvent)
  const style = {
    '--time': `${timePx}px`,
    '--lanes': `${sum(columns.map(({ width }) => width))}px`,
  }
  return (
    <section className="failure scroll" aria-label={title} onKeyDown={moveFocus}>
      <div ref={ref} style={style as CSSProperties}>
        {isDetailed || design === null ? (
          <StoryDrawing
            story={{
              ...story,
              message: '',
              rows: story.rows.map((row) =>
                row.kind === 'statement' && row.detail ? { ...row, label: '' } : row,
              ),
            }}
            services={[usersService, ...Object.keys(design?.system.services ?? {})]}
            onShowEvent={showEvent}
            onShowCode={showCode}
          />
        ) : (
          <>
            <div className="failure-heads">
              {columns.map(({ name, width }) => (
                <div key={name} className="failure-head" style={{ width }}>
                  {renderMachine(name)}
                </div>
              ))}
              {board && places.length > 0 && (
                <div className="failure-decisions">
                  <strong>
                    {failure.isOverload
                      ? t('board.decisionsOverloading')
                      : t(isConclusive ? 'board.decisionsInvolved' : 'board.decisionsPassed', {
                          count: places.length,
                        })}
                  </strong>
                  {places.map((item, index) => {
                    const { title = '', text = '' } = describePlace(board, item) ?? {}
                    return (
                      <button
                        key={index}
                        type="button"
                        title={text}
                        disabled={!state}
                        onClick={() => openDecision(item)}
                      >
                        <span>
                          {item.type === 'hop'
                            ? t('board.partOn', { part: title, step: quoteStep(board, item.route) })
                            : title}
                        </span>{' '}
                        {text.replaceAll('\n', ' · ')}
                      </button>
                    )
                  })}
                </div>
              )}
            </div>
            <ol className="failure-rows" aria-label={title}>
              {moments.map((moment, index) => (
                <MomentRow
                  key={index}
                  {...{ story, moment, numbered }}
                  xs={moment.path.map((name) => columns[names.indexOf(name)]!.x)}
                  onShowEvent={state && showEvent}
                >
                  {columns.map(({ name, x, width }) => (
                    <Fragment key={name}>
                      {name === column && index <= lastMarked && (
                        <i data-beam style={{ left: x, width: width - 8 }} />
                      )}
                      {name !== ownColumn && (
                        <i data-down={isDown(name, index)} style={{ left: x }} />
                      )}
                    </Fragment>
                  ))}
                </MomentRow>
              ))}
            </ol>
          </>
        )}
      </div>
    </section>
  )
}

function MachineHead(props: { design: Design; name: string; columns: readonly string[] }) {
  const { design, name, columns } = props
  if (name === usersService) {
    return (
      <div className="failure-users">
        <b>
          <PartIcon name="users" size={20} /> {t('challenge.users')}
        </b>
      </div>
    )
  }
  const box = findBox(design, name)
  const isService = box?.kind === 'service'
  const isShard = isService && design.system.services[box.name]?.shards !== undefined
  const machine = design.machines.find((item) => item.name === name)
  // The further zone of a database or a cache belongs to its standby.
  const zones = machine?.zones.slice(0, machine.kind === 'broker' ? undefined : 1) ?? []
  const detail = isShard
    ? describeShards(design, box.name)
    : zones.length > 0
      ? t('overview.zones', { count: zones.length, zones: zones.join(', ') })
      : box && describeSize(design, box)
  const content = (
    <>
      <b>
        {isService && (
          <i className="swatch" style={{ background: getServiceColor(design, box.name) }} />
        )}
        {box?.kind === 'cache' && <PartIcon name="cache" />}
        {formatMachineName(name, design)}
      </b>
      <small>{detail}</small>
    </>
  )
  if (name.startsWith('database/')) return <Cylinder>{content}</Cylinder>
  const database = findDatabase(design, name)
  return (
    <>
      <div className="board-box">{content}</div>
      {database && !columns.includes(database) && (
        <Cylinder>
          <b>{formatMachineName(database, design)}</b>
        </Cylinder>
      )}
    </>
  )
}
