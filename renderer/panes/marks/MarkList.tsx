import type { Mark } from '../../../app/contract/marks.ts'
import { IconButton } from '../../base/controls/Button.tsx'
import { t } from '../../base/i18n/translate.ts'
import { useStore } from '../../create-store.ts'
import { markStore, showMark } from './mark-store.ts'
import './marks.css'

/** Lists quotations with their notes and sources. An editable list needs a `MarkDialog`. */
export function MarkList({ marks, isEditable }: { marks: readonly Mark[]; isEditable?: boolean }) {
  const notFound = useStore(markStore, (state) => state.notFound)
  return marks.map((mark) => (
    <div key={mark.id} className="mark-entry">
      <blockquote className="mark-quote">{mark.quote}</blockquote>
      {mark.note && <p>{mark.note}</p>}
      <div className="row">
        {notFound.includes(mark.id) ? (
          <small className="dim">{t('highlights.notFound', { title: mark.title })}</small>
        ) : (
          <a className="cut" href={mark.source} onClick={() => showMark(mark)}>
            {mark.title}
          </a>
        )}
        {isEditable && (
          <IconButton
            icon="pencil"
            label={t('highlights.edit')}
            onClick={() => markStore.set({ edited: mark.id })}
          />
        )}
      </div>
    </div>
  ))
}
