import { useEffect, useState } from 'react'
import { Button, IconButton } from '../controls/Button.tsx'
import { useStore } from '../create-store.ts'
import { t } from '../i18n/translate.ts'
import { closeNotice, noticeStore, type Notice as Sentence } from '../store/client.ts'

/** Twice what a slow reader takes for two lines, ms. */
const readMs = 8_000
/** Long enough to think better of it, ms: what has an Undo beside it. */
const undoMs = 30_000

/** The window's latest words to the reader, each until it is read, closed, or gives way. */
export function Notice() {
  const notices = useStore(noticeStore, (state) => state.notices)
  return (
    <div className="notice-place" role="status">
      {notices.map((notice) => (
        <Said key={notice.message} notice={notice} />
      ))}
    </div>
  )
}

function Said({ notice }: { notice: Sentence }) {
  const { message, detail, action, stays } = notice
  const [held, setHeld] = useState(false)
  const remains = held || stays === true
  const shownMs = action !== undefined && stays === undefined ? undoMs : readMs
  const close = () => closeNotice(notice)
  useEffect(() => {
    if (remains) return undefined
    const timer = setTimeout(() => closeNotice(notice), shownMs)
    return () => clearTimeout(timer)
  }, [notice, remains, shownMs])
  return (
    // biome-ignore lint/a11y/noStaticElementInteractions: whoever is at its button is not hurried
    <div
      className="notice"
      onPointerEnter={() => setHeld(true)}
      onPointerLeave={() => setHeld(false)}
      onFocus={() => setHeld(true)}
      onBlur={() => setHeld(false)}
    >
      <p>
        {message}
        {detail && <small>{detail}</small>}
      </p>
      {action && (
        <Button
          onClick={() => {
            action.run()
            close()
          }}
        >
          {action.label}
        </Button>
      )}
      <IconButton icon="cross" size={13} label={t('app.closeTheMessage')} onClick={close} />
    </div>
  )
}
