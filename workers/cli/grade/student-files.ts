import { decodeTextFile, TextEncodingError } from '../../../app/analysis/formats/decode-text.ts'
import { UsageError } from '../args/usage-error.ts'
import { listZipFiles, type SubmittedFile } from './submitted-files.ts'

const maxTextBytes = 5_000_000
const maxTotalBytes = 100_000_000
const maxFiles = 10_000
const maxZipDepth = 3
const remedy = 'Unpack or remove it, or ask for it again.'

/** The files of one student, by their paths in the submissions. A zip file counts as a folder. */
export class StudentFiles {
  readonly names: string[] = []
  /** The files that can be a part of an answer. */
  readonly texts = new Map<string, string>()
  /** Explains each file that could hold the answer but was not read, with a remedy. */
  readonly problems: string[] = []
  /** An empty source file is never graded, but it can be an upload of the answer that failed. */
  readonly emptySources: string[] = []
  #totalBytes = 0

  /** Throws a {@link UsageError} if the student has too many files. */
  async add(files: readonly SubmittedFile[], depth = 0): Promise<void> {
    const sorted = files.toSorted((a, b) => (a.name < b.name ? -1 : 1))
    for (const file of sorted.filter(({ name }) => !name.endsWith('/'))) {
      if (this.names.push(file.name) > maxFiles)
        throw new UsageError(
          'The submission has more than 10,000 files. Remove the unrelated ones.',
        )
      await this.#addFile(file, depth).catch((error: Error) => {
        if (error instanceof UsageError) throw error
        this.problems.push(`${file.name} could not be read (${error.message}). ${remedy}`)
      })
    }
  }

  async #addFile(file: SubmittedFile, depth: number): Promise<void> {
    const { name, sizeBytes } = file
    const isSource = /\.(ts|proto)(\.txt)?$/i.test(name)
    if (/\.(7z|rar|tar|t?gz)$/i.test(name)) throw new Error('only zip files are unpacked')
    if (/\.zip$/i.test(name)) {
      if (depth === maxZipDepth) throw new Error(`it is inside ${maxZipDepth} other zip files`)
      const inner = await listZipFiles(await this.#read(file))
      return this.add(
        inner.map((item) => ({ ...item, name: `${name}/${item.name}` })),
        depth + 1,
      )
    }
    if (sizeBytes > maxTextBytes && isSource) throw new Error('it is larger than 5 MB')
    // A mail program or a course platform can remove the extension of a hand-in file.
    if (sizeBytes > maxTextBytes || !/\.(ts|proto|json|txt|hand-in)$|(^|\/)[^./]+$/i.test(name))
      return
    if (this.texts.has(name)) throw new Error('two files have this name')
    const bytes = await this.#read(file)
    const hasExtension = /\.(ts|proto|json|txt)$/i.test(name)
    const canBeHandIn = bytes.subarray(0, 16).includes('{')
    if (!hasExtension && !canBeHandIn) return
    const text = decodeTextFile(bytes)
    if (text === null) {
      if (isSource || canBeHandIn) this.problems.push(new TextEncodingError(name, bytes).message)
      return
    }
    if (isSource && text === '') {
      this.emptySources.push(name)
      return
    }
    if (isSource && (text.includes('\0') || text.startsWith('{\\rtf')))
      throw new Error('it is not plain text')
    this.texts.set(name, text.replaceAll('\r\n', '\n'))
  }

  #read({ sizeBytes, read }: SubmittedFile): Promise<Buffer> {
    if (this.#totalBytes + sizeBytes > maxTotalBytes)
      throw new Error('the unpacked submission exceeds 100 MB')
    this.#totalBytes += sizeBytes
    return read()
  }
}
