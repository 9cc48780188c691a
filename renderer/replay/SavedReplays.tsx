import { useEffect, useState } from 'react'
import type { Result } from '../../app/contract/api.ts'
import { keysOf } from '../commands/command-registry.ts'
import { Button, IconButton } from '../controls/Button.tsx'
import { Dialog } from '../controls/Dialog.tsx'
import { useStore } from '../create-store.ts'
import { shortFingerprint } from '../current-run/format-fingerprint.ts'
import { t } from '../i18n/translate.ts'
import { client, tell, tellFailure } from '../store/client.ts'
import { catalogueStore } from '../store/lab.ts'
import { openFile, openReplay } from './replay-store.ts'
import { chooseReplay, keepRun, saveRun } from './save-replay.ts'

type Kept = Result<'keptReplays'>

/** The kept runs, to be replayed; the shown run to be kept; and files from elsewhere. */
export function KeptReplays({ open, onClose }: { open: boolean; onClose: () => void }) {
  const [kept, setKept] = useState<Kept | null>(null)
  const read = () => client().keptReplays().then(setKept, tellFailure)
  useEffect(() => {
    if (open) void read()
  }, [open])
  const choose = () =>
    chooseReplay((file) => {
      onClose()
      void openFile(file)
    })
  return (
    <Dialog open={open} onClose={onClose} title={t('replay.keptRuns')} className="kept-replays">
      <p>{t('replay.aKeptRunIs')}</p>
      <div className="kept-tools">
        <Button weight="primary" data-first-focus onClick={() => void keepRun().then(read)}>
          {t('replay.keepTheShownRun')}
        </Button>
        <Button
          icon="save"
          keys={keysOf('save-run')}
          tip={t('replay.saveAsAFile')}
          onClick={saveRun}
        >
          {t('replay.saveItAsA')}
        </Button>
        <Button keys={keysOf('open-replay')} tip={t('replay.openAReplayFile')} onClick={choose}>
          {t('replay.openAFile')}
        </Button>
      </div>
      <List kept={kept} read={read} onClose={onClose} />
    </Dialog>
  )
}

function List(props: { kept: Kept | null; read: () => Promise<void>; onClose: () => void }) {
  const { kept, read, onClose } = props
  const labs = useStore(catalogueStore, ({ catalogue }) => catalogue?.labs ?? [])
  if (kept === null) return null
  const titleOf = (id: string) => labs.find((lab) => lab.id === id)?.title ?? id
  const remove = async (file: string) => {
    try {
      const { text } = await client().removeReplay({ file })
      const back = () => void client().keepReplay({ text }).then(read, tellFailure)
      tell(t('replay.theKeptRunIs'), { action: { label: t('replay.undo'), run: back } })
      await read()
    } catch (error) {
      tellFailure(error)
    }
  }
  return (
    <>
      {kept.replays.length === 0 && <p className="dim">{t('replay.noRunIsKept')}</p>}
      <ul className="kept-list">
        {kept.replays.map(({ file, lab, variant, scenario, seed, ...one }) => (
          <li key={file}>
            <button
              type="button"
              onClick={() => {
                onClose()
                void openReplay({ file }, t('replay.labSeed', { lab: titleOf(lab), seed }))
              }}
            >
              <b className="cut">{titleOf(lab)}</b>
              <span className="cut">
                {one.edited ? t('replay.withEdits', { variant }) : variant} · {scenario} ·{' '}
                {t('replay.seed', { seed })}
                {one.faults > 0 && ` · ${t('replay.faults', { count: one.faults })}`}
              </span>
              <small className="dim num">
                {[
                  t('replay.events', { events: one.events }),
                  shortFingerprint(one.fingerprint),
                  t('replay.savedAt', { at: one.savedAtMs }),
                ].join(' · ')}
              </small>
            </button>
            <IconButton
              icon="cross"
              size={12}
              label={t('replay.removeTheKeptRun', { lab: titleOf(lab), seed })}
              onClick={() => void remove(file)}
            />
          </li>
        ))}
      </ul>
      {kept.unread.length > 0 && (
        <p className="dim">{t('replay.notReadSinceThey', { files: kept.unread.join(', ') })}</p>
      )}
    </>
  )
}
