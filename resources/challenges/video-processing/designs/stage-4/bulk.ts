import { consume } from 'orrery'
import { runJob } from './lib/run-job.ts'

// Long videos have their own workers, so they delay no short one.
consume('bulk-chunks', { concurrency: 3 }, runJob)
