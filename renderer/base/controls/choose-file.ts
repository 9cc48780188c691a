/** Asks the user for a file: in the system's dialog on the desktop, or with a file input. */
import type { ApiParams } from '../../../app/contract/api.ts'
import { isDesktopApp } from '../../platform.ts'
import { getRpcClient, showError } from '../store/rpc-client-and-notices.ts'
import { type ChosenFile, wrapBrowserFile, wrapDesktopFile } from './chosen-file.ts'

type OnChoose = (file: ChosenFile) => void

/**
 * Retains the open file input, which could otherwise be garbage-collected before the user chooses.
 */
let pendingInput: HTMLInputElement | null = null

/** Opens a file picker, and calls `onChoose` with the selected file unless the user cancels. */
export function chooseFile(options: ApiParams<'chooseFile'>, onChoose: OnChoose): void {
  if (isDesktopApp) showOpenDialog(options, onChoose).catch(showError)
  else clickFileInput(`.${options.extension},application/json`, onChoose)
}

async function showOpenDialog(options: ApiParams<'chooseFile'>, onChoose: OnChoose): Promise<void> {
  const { file } = await getRpcClient().chooseFile(options)
  if (file !== null) onChoose(wrapDesktopFile(file))
}

function clickFileInput(accept: string, onChoose: OnChoose): void {
  const input = document.createElement('input')
  pendingInput = input
  input.type = 'file'
  input.accept = accept
  input.addEventListener('change', () => {
    const [file] = input.files ?? []
    if (pendingInput === input) pendingInput = null
    if (file) onChoose(wrapBrowserFile(file))
  })
  input.click()
}
