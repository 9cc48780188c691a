import { t } from '../../base/i18n/translate.ts'
import { BriefText } from '../whiteboard/panel/BriefText.tsx'
import { Fold } from '../whiteboard/panel/Fold.tsx'
import { FinalBoard } from './FinalBoard.tsx'
import type { InterviewProps } from './interview-store.ts'

/** Shows the reference design and the advice that the challenge gives after a pass. */
export function StageReference({ material, record, stage }: InterviewProps & { stage: number }) {
  const { kit, references } = material.boards
  const { arithmetic, alternatives } = kit.spec.stages[stage - 1]!.debrief
  const reached = { ...record.reached, design: stage }
  const solved = { ...record, reached, board: references[stage - 1]!, copied: [] }
  const title = t('interview.referenceOf', { stage })
  return (
    <Fold title={title}>
      <BriefText markdown={kit.outlines[stage - 1]!} />
      <FinalBoard material={material} record={solved} label={title} />
      <h5>{t('board.realScale')}</h5>
      <BriefText markdown={arithmetic} />
      <h5>{t('board.otherDesigns')}</h5>
      <BriefText markdown={alternatives.join('\n\n')} />
    </Fold>
  )
}
