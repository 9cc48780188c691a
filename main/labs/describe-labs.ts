/**
 * A step of the build: has every lab that ships described. Else a first start would compile them
 * all, just while its reader opens one.
 */
import { chmodSync } from 'node:fs'
import path from 'node:path'
import { fileURLToPath } from 'node:url'
import { createSupervisor } from '../../app/supervisor/supervisor.ts'
import { nodeFork, realClock } from '../../workers/fork-lab-process.ts'
import { placesFrom } from '../storage/paths.ts'
import { Catalogue } from './catalogue.ts'

// No run will follow.
process.env.ORRERY_COLD = '1'
const places = placesFrom(path.dirname(fileURLToPath(import.meta.url)))
const supervisor = createSupervisor({ fork: nodeFork(places.labProcess), clock: realClock })
const catalogue = new Catalogue(places.patterns, places.descriptions, (lab) =>
  supervisor.describe(lab),
)
// One with a mistake is left out: the window tells its author of it.
for (const lab of (await catalogue.shelf()).labs) await catalogue.description(lab)
await catalogue.flush()
supervisor.close()
// A reader's files are theirs alone, but whoever installs Orrery may not be who starts it.
chmodSync(places.descriptions, 0o644)
