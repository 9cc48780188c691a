import { useMemo } from 'react'
import type { StageDebrief } from '../../../app/challenge/challenge-types.ts'
import { analyzeSystem, findEstimatedTrial } from '../../../app/challenge/design-workspace.ts'
import { systemFile } from '../../../app/challenge/parse-system.ts'
import type { ChallengeContents } from '../../../app/contract/challenges.ts'
import { useElementSize } from '../../base/controls/use-element-size.ts'
import { t } from '../../base/i18n/translate.ts'
import { CodeBlock } from '../../panes/lesson/CodeBlock.tsx'
import { BriefText, QuestionList } from './BriefText.tsx'
import { DesignDiagram } from './diagram/DesignDiagram.tsx'
import { buildDesignGraph } from './diagram/design-graph.ts'
import { useReferenceRun } from './use-reference-run.ts'

interface StageProps {
  readonly challenge: ChallengeContents
  readonly stage: number
}

/** Draws and explains the reference design of a stage, and lists its files. */
export function ReferenceDesign({ challenge, stage }: StageProps) {
  const { explanation, debrief } = challenge.spec.stages[stage - 1]!
  return (
    <>
      <ReferenceDiagram challenge={challenge} stage={stage} />
      <BriefText markdown={explanation} />
      {Object.entries(challenge.references[stage - 1]!).map(([file, text]) => (
        <details key={file}>
          <summary>
            <code>{file}</code>
          </summary>
          <CodeBlock text={text} />
        </details>
      ))}
      <Debrief {...debrief} />
    </>
  )
}

function ReferenceDiagram({ challenge, stage }: StageProps) {
  const { id, spec, references } = challenge
  const { ref, widthPx } = useElementSize<HTMLElement>()
  const { measured, problem } = useReferenceRun(id, stage)
  const source = references[stage - 1]![systemFile]!
  const { graph, services } = useMemo(() => {
    const { declared, resolved } = analyzeSystem(source, spec)
    const design = { declared: declared!, machines: resolved!.machines }
    return {
      graph: buildDesignGraph(design, spec, measured?.calls ?? []),
      services: ['', ...Object.keys(resolved!.services), ...(spec.externalServices ?? [])],
    }
  }, [source, spec, measured])
  const load = measured && {
    getState: (machine: string) => measured.machines.find(({ name }) => name === machine) ?? {},
  }
  const { title } = spec.trials[findEstimatedTrial(spec, stage)]!
  return (
    <figure ref={ref} className="reference-diagram">
      {widthPx > 0 && <DesignDiagram {...{ graph, load, services, widthPx }} />}
      <figcaption className="dim" aria-live="polite">
        {problem ??
          (measured
            ? t('challenge.referenceCaption', { title })
            : t('challenge.measuringReference'))}
      </figcaption>
    </figure>
  )
}

function Debrief({ arithmetic, alternatives, followUps }: StageDebrief) {
  const list = alternatives.map((text) => `- ${text.replaceAll('\n', '\n  ')}`).join('\n')
  return (
    <>
      <h3>{t('challenge.arithmetic')}</h3>
      <BriefText markdown={arithmetic} />
      <h3>{t('challenge.alternatives')}</h3>
      <BriefText markdown={list} />
      <h3>{t('challenge.followUps')}</h3>
      <QuestionList questions={followUps} />
    </>
  )
}
