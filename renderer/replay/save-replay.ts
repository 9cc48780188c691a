/** Keeping the shown run: as a file to hand on, and among the kept runs of the data folder. */
import { packedRows } from '../../app/replay/rows-codec.ts'
import { chooseFile } from '../controls/choose-file.ts'
import { download } from '../controls/download.ts'
import { runStore } from '../current-run/run-store.ts'
import { t } from '../i18n/translate.ts'
import { client, tell, tellFailure } from '../store/client.ts'

/** The shown run as the text of a replay file, with its rows where they are few. */
async function textOfShown(): Promise<{ name: string; text: string } | null> {
  const { run, result, reader } = runStore.state
  if (run === null || result === null) {
    tell(t('replay.thereIsNoFinished'))
    return null
  }
  const rows = reader.count === result.events ? await packedRows(reader) : []
  return client().replayText({ run, rows })
}

/** Lets the browser, or the window's dialog, save the shown run as a file. */
export async function saveRun(): Promise<void> {
  try {
    const file = await textOfShown()
    if (file === null) return
    download(file.name, new Blob([file.text], { type: 'application/json' }))
  } catch (error) {
    tellFailure(error)
  }
}

/** Keeps the shown run in the data folder. */
export async function keepRun(): Promise<void> {
  try {
    const file = await textOfShown()
    if (file === null) return
    await client().keepReplay({ text: file.text })
    tell(t('replay.theRunIsKept'))
  } catch (error) {
    tellFailure(error)
  }
}

/** Lets the reader choose a kept run that is a file. */
export function chooseReplay(open: (file: File) => void): void {
  chooseFile('.orrery,application/json', open)
}
