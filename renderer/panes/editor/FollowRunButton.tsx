import { useCommandHandlers } from '../../base/commands/command-registry.ts'
import { IconButton } from '../../base/controls/Button.tsx'
import { t } from '../../base/i18n/translate.ts'
import { labStore } from '../../base/store/lab.ts'
import { useStore } from '../../create-store.ts'
import { useRun } from '../../workspace/current-run/use-run.ts'
import { findCursorSourceLocation } from './execution-position.ts'
import { openFileAtPlayhead } from './follow-run-cursor.ts'

/** Opens the file that is executing at the playhead. It is enabled if that is another file. */
export function FollowRunButton() {
  const { contents, file } = useStore(labStore, (state) => state)
  const executing = useRun((run) =>
    contents === null || run.playing ? undefined : findCursorSourceLocation(contents, run)?.file,
  )
  useCommandHandlers({ 'file-at-playhead': openFileAtPlayhead })
  const isElsewhere = executing !== undefined && executing !== file
  return (
    <IconButton
      icon="jump"
      label={t('actions.file-at-playhead')}
      disabled={!isElsewhere}
      onClick={openFileAtPlayhead}
    />
  )
}
