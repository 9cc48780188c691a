/** The thread of `preload-labs.ts`. */
import { parentPort, workerData } from 'node:worker_threads'
import { LabFolderReader } from './lab-folders.ts'

parentPort!.postMessage(new LabFolderReader(workerData as string, null).readAll())
