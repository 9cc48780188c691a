import { useEffect, useMemo } from 'react'
import type { LabContents } from '../../../app/contract/api.ts'
import { formatShortcut, runCommand } from '../../base/commands/command-registry.ts'
import { IconButton } from '../../base/controls/Button.tsx'
import { t } from '../../base/i18n/translate.ts'
import { labStore } from '../../base/store/lab.ts'
import { useStore } from '../../create-store.ts'
import { lessonFollowModeStore } from '../../workspace/current-run/lesson-follow-mode.ts'
import { useLessonBlocks, useLessonContext } from './lesson-context.tsx'
import { InlineMarkdown, MarkdownBlocks } from './MarkdownBlocks.tsx'
import { findCurrentCaptionIndex, openLesson, readingPositionStore } from './reading-position.ts'
import { extractLessonCaptions } from './split-lesson-into-captions.ts'
import './note.css'
import './lesson-run-anchors.css'

/** Shows the lesson one sentence at a time above the panes when all panes are open. */
export function LessonCaptionBar() {
  const contents = useStore(labStore, (state) => state.contents)
  return contents?.summary.description ? <CaptionLine contents={contents} /> : null
}

function CaptionLine({ contents }: { contents: LabContents }) {
  const [blocks] = useLessonBlocks(contents)
  const context = useLessonContext(contents)
  const { description } = contents.summary
  useEffect(() => {
    if (description !== null) openLesson(description, blocks)
  }, [description, blocks])
  const reading = useStore(readingPositionStore, (state) => state)
  const captions = useMemo(() => extractLessonCaptions(reading.moments), [reading.moments])
  const at = findCurrentCaptionIndex(captions, reading)
  const caption = captions[at]
  const isLeading = useStore(lessonFollowModeStore, (state) => state.isLeading)
  if (captions.length === 0) return null
  return (
    <section className="subtitle" aria-label={t('note.lesson')} data-text>
      <IconButton
        icon="back"
        label={t('note.previousStep')}
        keys={formatShortcut('previous-step')}
        disabled={at <= 0}
        onClick={() => runCommand('previous-step')}
      />
      <span className="num">{t('note.stepPosition', { at: at + 1, count: captions.length })}</span>
      <IconButton
        icon="forward"
        label={t('note.nextStep')}
        keys={formatShortcut('next-step')}
        disabled={at >= captions.length - 1}
        onClick={() => runCommand('next-step')}
      />
      <IconButton
        icon="jump"
        label={t('actions.follow-text')}
        keys={formatShortcut('follow-text')}
        disabled={isLeading}
        onClick={() => runCommand('follow-text')}
      />
      <div className="prose" aria-live="polite">
        {caption?.inlines ? (
          <p>
            <InlineMarkdown inlines={caption.inlines} context={context} />
          </p>
        ) : caption ? (
          <MarkdownBlocks blocks={[reading.moments[caption.at]!.block]} context={context} />
        ) : (
          <p className="dim">{contents.summary.summary}</p>
        )}
      </div>
    </section>
  )
}
