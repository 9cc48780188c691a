import { useEffect, useMemo, useRef, useState } from 'react'
import { analyzeSystem } from '../../../app/challenge/design-workspace.ts'
import { hasPart, type SystemPart } from '../../../app/challenge/edit-system.ts'
import { systemFile } from '../../../app/challenge/parse-system.ts'
import type { ChallengeContents } from '../../../app/contract/challenges.ts'
import { isCheckViolated } from '../../../app/protocol/run-types.ts'
import { Button } from '../../base/controls/Button.tsx'
import { CodeText } from '../../base/controls/CodeText.tsx'
import { Icon } from '../../base/controls/Icon.tsx'
import { Menu, MenuItem } from '../../base/controls/Menu.tsx'
import { t } from '../../base/i18n/translate.ts'
import { getDesignFiles } from '../../base/store/design-files.ts'
import { revealSourceLocation } from '../../base/store/editor-position.ts'
import { labStore } from '../../base/store/lab.ts'
import { isCodeLocked } from '../../base/store/locked-variant.ts'
import { replayCodeStore, replayVariantName } from '../../base/store/replayed-code.ts'
import { userVariant } from '../../base/store/variant-files.ts'
import { useStore } from '../../create-store.ts'
import { ExportViewMenu } from '../../panes/export/ExportMenu.tsx'
import { playFigure } from '../../panes/figure/figure-playback.ts'
import { createSteadyPace } from '../../panes/figure/pace.ts'
import { chooseFailure, useChosenFailure } from '../../panes/story/chosen-failure.ts'
import { CheckStory } from '../../panes/story/RunStory.tsx'
import { useRun, useRunStore } from '../../workspace/current-run/use-run.ts'
import { AddPartMenu } from './AddPartMenu.tsx'
import { useSelectedStage } from './challenge-store.ts'
import { DesignFigure, useDesignRun } from './DesignFigure.tsx'
import { addBlock } from './design-edits.ts'
import type { Design } from './diagram/design-graph.ts'
import { PartForm } from './PartForm.tsx'
import './design-map.css'

/** Shows the diagram of the open design, with the controls that edit its architecture. */
export function DesignMap({ challenge }: { challenge: ChallengeContents }) {
  const { spec } = challenge
  const replayed = useStore(replayCodeStore, ({ replayCode }) => replayCode?.code)
  const source = useStore(labStore, ({ contents, edits, variant }) => {
    if (!contents) return ''
    const isReplay = variant === replayVariantName && replayed !== undefined
    const files = isReplay
      ? getDesignFiles(contents, replayed)
      : getDesignFiles(contents, edits, variant)
    return files[systemFile] ?? ''
  })
  const canEdit = useStore(labStore, (lab) => lab.variant === userVariant && !isCodeLocked(lab))
  const { declared, resolved, problem } = useMemo(() => analyzeSystem(source, spec), [source, spec])
  // While the file has a mistake, the diagram shows the last design that was valid.
  const [design, setDesign] = useState<Design | null>(null)
  if (declared && resolved && design?.declared !== declared)
    setDesign({ declared, machines: resolved.machines })
  const run = useDesignRun()
  const chosen = useChosenFailure()
  const failed = useRun(({ result }) => result?.checks.find(isCheckViolated))
  const runStore = useRunStore()
  const [selection, setSelection] = useState<SystemPart | null>(null)
  const selected = canEdit && declared && selection && hasPart(declared, selection) && selection
  const root = useRef<HTMLElement>(null)
  const focus = (selector: string) => root.current?.querySelector<HTMLElement>(selector)?.focus()
  const closeForm = () => {
    focus('.design-diagram [aria-expanded=true]')
    setSelection(null)
    // The box is gone if its part was removed.
    requestAnimationFrame(() => {
      if (document.activeElement === document.body) focus('.design-diagram [role=button]')
    })
  }
  // An invalid file hides the form. It must not come back and take the focus from the editor.
  useEffect(() => {
    if (!selected) setSelection(null)
  }, [selected])
  return (
    <section ref={root} className="design-map col" aria-label={t('challenge.architecture')}>
      <div className="row design-map-head">
        <AddPartMenu spec={spec} system={canEdit ? declared : null} onAdded={setSelection} />
        <Menu
          trigger={
            <Button weight="quiet" icon="copy" disabled={!canEdit}>
              {t('challenge.addBlock')}
            </Button>
          }
        >
          {Object.entries(challenge.blocks).map(([file, text]) => (
            <MenuItem key={file} onSelect={() => addBlock(file, text)}>
              <span className="menu-two">
                <span>{file}</span>
                <small>{describeBlock(file)}</small>
              </span>
            </MenuItem>
          ))}
        </Menu>
        {run && (
          <Button
            weight="quiet"
            icon="play"
            onClick={() => playFigure(runStore, () => createSteadyPace(run.period), run.period)}
          >
            {t('challenge.playTrial')}
          </Button>
        )}
        {run && failed && (
          <Button weight="quiet" onClick={() => chooseFailure(chosen ? null : failed.name)}>
            {t(chosen ? 'story.showDiagram' : 'story.show')}
          </Button>
        )}
        <Bill challenge={challenge} bill={resolved?.bill} />
        <ExportViewMenu view="lab-view" />
      </div>
      {problem && (
        <p className="design-problem" role="status">
          <Icon name="warning" size={14} />
          <span className="grow" lang="en">
            <CodeText text={problem.message} />
          </span>
          <Button
            onClick={() =>
              revealSourceLocation({ file: systemFile, line: problem.line ?? 1 }, true)
            }
          >
            {t('challenge.openLine', { file: systemFile, line: problem.line ?? 1 })}
          </Button>
        </p>
      )}
      <div className="rest">
        {run && chosen && !selected ? (
          <div className="scroll story-pane">
            <CheckStory check={chosen} />
          </div>
        ) : (
          design && (
            <DesignFigure
              {...{ design, spec, run }}
              selected={selected || null}
              onSelect={canEdit && declared ? setSelection : undefined}
            />
          )
        )}
      </div>
      {selected && (
        <PartForm
          key={`${selected.kind}/${selected.name}`}
          part={selected}
          system={declared}
          onClose={closeForm}
        />
      )}
    </section>
  )
}

function describeBlock(file: string): string | undefined {
  const descriptions: Record<string, string> = {
    'blocks/batcher.ts': t('challenge.batcherBlock'),
    'blocks/cache.ts': t('challenge.cacheBlock'),
    'blocks/hash.ts': t('challenge.hashBlock'),
    'blocks/load-balancer.ts': t('challenge.loadBalancerBlock'),
    'blocks/outbox-relay.ts': t('challenge.outboxRelayBlock'),
    'blocks/quorum.ts': t('challenge.quorumBlock'),
    'blocks/rate-limiter.ts': t('challenge.rateLimiterBlock'),
    'blocks/shard-router.ts': t('challenge.shardRouterBlock'),
  }
  return descriptions[file]
}

function Bill({ challenge, bill }: { challenge: ChallengeContents; bill: number | undefined }) {
  const stage = useSelectedStage(challenge.id)
  const { budget } = challenge.spec.stages[stage - 1]!
  const amount = bill === undefined ? t('challenge.noBill') : t('challenge.billPerMonth', { bill })
  const isOver = bill !== undefined && bill > budget
  return (
    <p className="design-bill num" role="status" data-over={isOver}>
      {isOver && <Icon name="warning" size={14} />}
      <b>{amount}</b>{' '}
      {isOver ? t('challenge.overBudget', { budget }) : t('challenge.ofBudget', { budget })}
    </p>
  )
}
