/** Reads the license files that come with Electron. */
import { existsSync } from 'node:fs'
import { readFile } from 'node:fs/promises'
import path from 'node:path'
import type { LicenseText } from '../../app/contract/desktop.ts'

/** `folders` are the places in which the platforms' packages keep Electron's files. */
export async function readElectronLicenses(folders: readonly string[]): Promise<LicenseText[]> {
  const readFirst = async (...names: readonly string[]) => {
    const files = names.flatMap((name) => folders.map((folder) => path.join(folder, name)))
    const file = files.find((candidate) => existsSync(candidate))
    return file === undefined ? '' : await readFile(file, 'utf8')
  }
  // Packaging renames Electron's own license file.
  const electron = await readFirst('LICENSE.electron.txt', 'LICENSE')
  return [
    ...(electron === '' ? [] : [{ name: 'Electron', text: electron }]),
    ...parseChromiumCredits(await readFirst('LICENSES.chromium.html')),
  ]
}

const entities: Readonly<Record<string, string>> = {
  '&amp;': '&',
  '&lt;': '<',
  '&gt;': '>',
  '&quot;': '"',
  '&#x27;': "'",
  '&#39;': "'",
}

function parseChromiumCredits(html: string): LicenseText[] {
  const decode = (text: string) => text.replace(/&#?\w+;/g, (name) => entities[name] ?? name)
  const products = html.matchAll(/<span class="title">(.*?)<\/span>.*?<pre>(.*?)<\/pre>/gs)
  return [...products].map(([, name = '', text = '']) => ({
    name: decode(name),
    text: decode(text),
  }))
}
