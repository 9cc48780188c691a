/** The thread of `preload-labs.ts`. */
import { parentPort, workerData } from 'node:worker_threads'
import { LabFolderReader } from './lab-folders.ts'
import type { PreloadedContent } from './preload-labs.ts'
import { readGuides } from './read-guides.ts'

const folder = workerData as string
parentPort!.postMessage({
  labs: new LabFolderReader(folder, null).readAll(),
  guides: readGuides(folder),
} satisfies PreloadedContent)
