/** Asks for a board file and reads it, both for a challenge and for a design of the user's own. */
import { readUserText } from '../../../app/analysis/formats/decode-text.ts'
import { DesignError } from '../../../app/design/challenge/design-error.ts'
import { loadBoardParser } from '../../../app/design/whiteboard/load-board-parser.ts'
import { chooseFile } from '../../base/controls/choose-file.ts'
import { type ChosenFile, readWholeFile } from '../../base/controls/chosen-file.ts'
import { t } from '../../base/i18n/translate.ts'
import {
  dismissNoticesByTopic,
  showError,
  showNotice,
} from '../../base/store/rpc-client-and-notices.ts'

const topic = 'import-board'

/** Throws a {@link DesignError} if the text is not a suitable board. */
type ImportBoard = (text: string) => Promise<void>

export function chooseBoardFile(importBoard: ImportBoard): void {
  chooseFile({ title: t('board.import'), extension: 'json' }, (file) => {
    dismissNoticesByTopic(topic)
    readBoardFile(file, importBoard).catch((error: unknown) => {
      if (!(error instanceof DesignError)) return showError(error, topic)
      const { reason, problem } = error
      showNotice(t('board.notImported', { name: file.name, line: problem.line ?? 0, reason }), {
        topic,
        isPersistent: true,
      })
    })
  })
}

async function readBoardFile(file: ChosenFile, importBoard: ImportBoard): Promise<void> {
  const { name } = file
  const { maxBoardLength } = await loadBoardParser()
  // A character takes at most three bytes.
  const limit = 3 * maxBoardLength
  if (file.sizeBytes > limit) return showNotice(t('board.fileTooLarge', { name, limit }), { topic })
  await importBoard(readUserText(name, await readWholeFile(file)))
}
