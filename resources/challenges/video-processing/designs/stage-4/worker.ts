import { consume } from 'orrery'
import { runJob } from './lib/run-job.ts'

// A job also waits for the object store, so two cores need three.
consume('chunks', { concurrency: 3 }, runJob)
