import { useEffect, useState } from 'react'
import { missingFingerprint } from '../../../app/analysis/replay/replay-format.ts'
import type { ApiResult } from '../../../app/contract/api.ts'
import type { SavedReplaySummary } from '../../../app/contract/replays.ts'
import { formatShortcut } from '../../base/commands/command-registry.ts'
import { Button, IconButton } from '../../base/controls/Button.tsx'
import { Dialog } from '../../base/controls/Dialog.tsx'
import { LoadingText } from '../../base/controls/LoadingState.tsx'
import { t } from '../../base/i18n/translate.ts'
import { catalogueStore } from '../../base/store/catalog.ts'
import { getRpcClient, showError, showNotice } from '../../base/store/rpc-client-and-notices.ts'
import { getVariantLabel } from '../../base/store/variant-label.ts'
import { useWorkVersion } from '../../base/store/watch-saved-work.ts'
import { useStore } from '../../create-store.ts'
import { formatShortFingerprint } from '../current-run/format-fingerprint.ts'
import { openReplay, openReplayFile } from './open-replay.ts'
import { chooseReplayFile, downloadReplay, saveReplayToDataFolder } from './save-replay.ts'

type SavedReplayList = ApiResult<'keptReplays'>

/** A dialog for opening saved replays, saving the current run, and opening a replay file. */
export function SavedReplaysDialog({ open, onClose }: { open: boolean; onClose: () => void }) {
  const [saved, setSaved] = useState<SavedReplayList | null>(null)
  const reload = () => getRpcClient().keptReplays().then(setSaved, showError)
  const version = useWorkVersion('runs')
  useEffect(() => {
    if (open) void reload()
  }, [open, version])
  const choose = () =>
    chooseReplayFile((file) => {
      onClose()
      void openReplayFile(file)
    })
  return (
    <Dialog open={open} onClose={onClose} title={t('replay.pinnedRuns')} className="kept-replays">
      <p>{t('replay.pinnedRunsHelp')}</p>
      <div className="kept-tools">
        <Button
          weight="primary"
          data-first-focus
          onClick={() => void saveReplayToDataFolder().then(reload)}
        >
          {t('replay.pinCurrentRun')}
        </Button>
        <Button
          icon="save"
          keys={formatShortcut('save-run')}
          tooltip={t('replay.saveFile')}
          onClick={downloadReplay}
        >
          {t('replay.saveFileButton')}
        </Button>
        <Button
          keys={formatShortcut('open-replay')}
          tooltip={t('replay.openReplayFile')}
          onClick={choose}
        >
          {t('replay.openFileButton')}
        </Button>
      </div>
      <ReplayList savedReplays={saved} read={reload} onClose={onClose} />
    </Dialog>
  )
}

function ReplayList(props: {
  savedReplays: SavedReplayList | null
  read: () => Promise<void>
  onClose: () => void
}) {
  const { savedReplays: saved, read: reload, onClose } = props
  const labs = useStore(catalogueStore, ({ catalogue }) => catalogue?.labs ?? [])
  if (saved === null) return <LoadingText />
  const getTitle = ({ lab, titles }: SavedReplaySummary) =>
    titles?.lab ?? labs.find(({ id }) => id === lab)?.title ?? lab
  const describeRun = (replay: SavedReplaySummary): string => {
    const { scenario, seed, faults, inputs } = replay
    const lab = labs.find(({ id }) => id === replay.lab)
    const variant = lab ? getVariantLabel(replay.variant, scenario, lab) : replay.variant
    const current = lab?.description?.scenarios.find(({ id }) => id === scenario)
    const parts = [
      replay.edited ? t('replay.withEdits', { variant }) : variant,
      replay.isLive ? t('replay.liveRun') : (replay.titles?.scenario ?? current?.title ?? scenario),
      t('replay.seed', { seed }),
      faults > 0 && t('replay.faults', { count: faults }),
      inputs > 0 && t('replay.inputs', { count: inputs }),
    ]
    return parts.filter(Boolean).join(' · ')
  }
  const open = (replay: SavedReplaySummary): void => {
    const { file, seed } = replay
    onClose()
    void openReplay({ file }, t('replay.labSeed', { lab: getTitle(replay), seed }))
  }
  const remove = async (file: string) => {
    try {
      const { text } = await getRpcClient().removeReplay({ file })
      const restore = () => void getRpcClient().keepReplay({ text }).then(reload, showError)
      showNotice(t('replay.pinnedRunRemoved'), {
        action: { label: t('replay.undo'), run: restore },
      })
      await reload()
    } catch (error) {
      showError(error)
    }
  }
  return (
    <>
      {saved.replays.length === 0 && <p className="dim">{t('replay.noPinnedRuns')}</p>}
      <ul className="kept-list">
        {saved.replays.map((replay) => (
          <li key={replay.file}>
            <button type="button" onClick={() => open(replay)}>
              <b className="cut">{getTitle(replay)}</b>
              <span className="cut">{describeRun(replay)}</span>
              <small className="dim num">
                {[
                  ...(replay.fingerprint === missingFingerprint
                    ? [t('replay.unfinishedLiveRun')]
                    : [
                        t('replay.events', { events: replay.events }),
                        formatShortFingerprint(replay.fingerprint),
                      ]),
                  t('replay.savedAt', { at: replay.savedAtMs }),
                ].join(' · ')}
              </small>
            </button>
            <IconButton
              icon="cross"
              size={12}
              label={t('replay.removePinnedRun', { lab: getTitle(replay), seed: replay.seed })}
              onClick={() => void remove(replay.file)}
            />
          </li>
        ))}
      </ul>
      {saved.unread.length > 0 && (
        <p className="dim">{t('replay.invalidFilesSkipped', { files: saved.unread.join(', ') })}</p>
      )}
    </>
  )
}
