/** Lists the files in a folder or a zip file. An archive is never unpacked to the disk. */
import { isUtf8 } from 'node:buffer'
import { readdirSync, statSync } from 'node:fs'
import { readFile } from 'node:fs/promises'
import path from 'node:path'
import { buffer } from 'node:stream/consumers'
import { crc32 } from 'node:zlib'
import type { Entry, ZipFile } from 'yauzl'

export interface SubmittedFile {
  /** A relative path with `/` separators. */
  readonly name: string
  readonly sizeBytes: number
  read(): Promise<Buffer>
}

const maxZipEntries = 200_000
const systemFiles = /^(\.|(node_modules|__MACOSX|Thumbs\.db|desktop\.ini)$)/i

export const listFolderEntries = (folder: string) =>
  readdirSync(folder, { withFileTypes: true }).filter(({ name }) => !systemFiles.test(name))

/** Symbolic links are skipped, because they can lead to another student's answer. */
export function listFilesOfEntry(
  folder: string,
  entry: ReturnType<typeof listFolderEntries>[number],
  parent = '',
): SubmittedFile[] {
  const name = path.posix.join(parent, entry.name)
  const file = path.join(folder, name)
  if (entry.isDirectory())
    return listFolderEntries(file).flatMap((child) => listFilesOfEntry(folder, child, name))
  return entry.isFile()
    ? [{ name, sizeBytes: statSync(file).size, read: () => readFile(file) }]
    : []
}

/** An archive that is given by its path stays open until the command ends. */
export async function listZipFiles(source: string | Buffer): Promise<SubmittedFile[]> {
  const { default: yauzl } = await import('yauzl')
  // Reading stops at an entry's declared size, so the limits can rely on that size.
  const options = { autoClose: false, decodeStrings: false, validateEntrySizes: true }
  const zip = await (typeof source === 'string'
    ? yauzl.openPromise(source, options)
    : yauzl.fromBufferPromise(source, options))
  if (zip.entryCount > maxZipEntries) throw new Error('it has more than 200,000 entries')
  const files: SubmittedFile[] = []
  for await (const entry of zip.eachEntry()) {
    const { fileNameRaw: raw, generalPurposeBitFlag: flags, extraFields } = entry
    // Some programs write names in UTF-8 without setting its flag.
    const name = isUtf8(raw)
      ? raw.toString()
      : yauzl.getFileNameLowLevel(flags, raw, extraFields, false)
    const parts = name.split(/[\\/]/).filter((part) => part !== '' && part !== '.')
    const isLink = entry.externalFileAttributes >>> 28 === 0o12
    if (isLink || parts.length === 0 || parts.some((part) => systemFiles.test(part))) continue
    // A folder keeps its final slash, so that a student with an empty folder still gets a row.
    const ending = /[\\/]$/.test(name) ? '/' : ''
    files.push({
      name: parts.join('/') + ending,
      sizeBytes: entry.uncompressedSize,
      read: () => readZipEntry(zip, entry),
    })
  }
  return files
}

async function readZipEntry(zip: ZipFile, entry: Entry): Promise<Buffer> {
  if (entry.isEncrypted()) throw new Error('it needs a password')
  const bytes = await buffer(await zip.openReadStreamPromise(entry))
  if (crc32(bytes) !== entry.crc32) throw new Error('its checksum is wrong')
  return bytes
}
