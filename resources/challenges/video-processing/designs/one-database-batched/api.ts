import { handle } from 'orrery'
import { storeUpload } from './lib/chunks.ts'
import './lib/worker.ts'

handle('upload', storeUpload)

// Without an object store, the service can offer only its own
// address, to which the users do not send a file.
handle('createUpload', ({ key }: { key: string }) => ({ url: `http://api/files/${key}` }))
handle('completeUpload', () => ({ video: null }))
handle('playback', () => ({ urls: null }))
