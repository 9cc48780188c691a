/** How the command line is called here, for the lines that tell a reader what to type. */
import { existsSync } from 'node:fs'

// Two folders below the top, in the sources and where they are built to.
const isCheckout = existsSync(new URL('../../scripts/build.mjs', import.meta.url))

/** Before every command: an installed Orrery has no npm scripts. */
export const orrery = isCheckout ? 'npm run orrery --' : 'npx orrery'
/** What opens the app. */
export const openApp = isCheckout ? 'npm start --' : 'npx orrery'
