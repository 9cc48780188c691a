/**
 * Retains the open file input, which could otherwise be garbage-collected before the user chooses.
 */
let pendingInput: HTMLInputElement | null = null

/** Opens a file picker for the accepted types, and calls `onChoose` with the selected file. */
export function chooseFile(accept: string, onChoose: (file: File) => void): void {
  const input = document.createElement('input')
  pendingInput = input
  input.type = 'file'
  input.accept = accept
  input.addEventListener('change', () => {
    const [file] = input.files ?? []
    if (pendingInput === input) pendingInput = null
    if (file) onChoose(file)
  })
  input.click()
}
