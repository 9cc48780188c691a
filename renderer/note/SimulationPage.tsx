import { useEffect, useMemo, useState } from 'react'
import { parseBlocks } from '../../app/note/parse-blocks.ts'
import { Dialog } from '../controls/Dialog.tsx'
import { t } from '../i18n/translate.ts'
import { client, showError } from '../store/client.ts'
import { Prose, plainWorld } from './Prose.tsx'

const title = /^# (.*)\n/

/** A dialog that explains what the simulation models, what it omits, and how it is validated. */
export function SimulationPage({ open, onClose }: { open: boolean; onClose: () => void }) {
  const [markdown, setMarkdown] = useState('')
  useEffect(() => {
    if (open)
      client()
        .simulationPage()
        .then((page) => setMarkdown(page.markdown), showError)
  }, [open])
  const blocks = useMemo(() => parseBlocks(markdown.replace(title, ''), []), [markdown])
  const heading = title.exec(markdown)?.[1] ?? t('note.whatARunModels')
  return (
    <Dialog open={open} onClose={onClose} title={heading} className="page">
      {/* biome-ignore lint/a11y/noNoninteractiveTabindex: long text must be scrollable by keyboard */}
      <div className="prose" tabIndex={0}>
        <Prose blocks={blocks} world={plainWorld} />
      </div>
    </Dialog>
  )
}
