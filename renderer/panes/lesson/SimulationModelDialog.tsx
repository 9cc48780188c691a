import { useEffect, useMemo, useState } from 'react'
import { parseMarkdownBlocks } from '../../../app/content/lesson/parse-markdown-blocks.ts'
import { Dialog } from '../../base/controls/Dialog.tsx'
import { LoadingText } from '../../base/controls/LoadingState.tsx'
import { t } from '../../base/i18n/translate.ts'
import { getRpcClient, showError } from '../../base/store/rpc-client-and-notices.ts'
import { emptyLessonContext, MarkdownBlocks } from './MarkdownBlocks.tsx'

const title = /^# (.*)\n/

/** A dialog that explains what the simulation models, what it omits, and how it is validated. */
export function SimulationModelDialog({ open, onClose }: { open: boolean; onClose: () => void }) {
  const [markdown, setMarkdown] = useState('')
  useEffect(() => {
    if (open)
      getRpcClient()
        .simulationPage()
        .then((page) => setMarkdown(page.markdown), showError)
  }, [open])
  const blocks = useMemo(() => parseMarkdownBlocks(markdown.replace(title, ''), []), [markdown])
  const heading = title.exec(markdown)?.[1] ?? t('note.simulationModelLink')
  return (
    <Dialog open={open} onClose={onClose} title={heading} className="page">
      {/* biome-ignore lint/a11y/noNoninteractiveTabindex: it scrolls by keyboard */}
      <div className="prose" tabIndex={0}>
        {markdown === '' && <LoadingText />}
        <MarkdownBlocks blocks={blocks} context={emptyLessonContext} />
      </div>
    </Dialog>
  )
}
