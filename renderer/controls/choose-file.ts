/** The one that is being asked: if nobody held it, it might be gone before its answer. */
let asking: HTMLInputElement | null = null

/** Lets the reader choose a file of such kinds; `open` is called with it. */
export function chooseFile(kinds: string, open: (file: File) => void): void {
  const input = document.createElement('input')
  asking = input
  input.type = 'file'
  input.accept = kinds
  input.addEventListener('change', () => {
    const [file] = input.files ?? []
    if (asking === input) asking = null
    if (file) open(file)
  })
  input.click()
}
