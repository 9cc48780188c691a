/** The command prefixes for messages that tell the user what to type. */
import { existsSync } from 'node:fs'

// Both the source file and the built file are two folders below the project root.
const isCheckout = existsSync(new URL('../../scripts/build.mjs', import.meta.url))

/** An installed package has no npm scripts, so it uses `npx`. */
export const cliCommandPrefix = isCheckout ? 'npm run orrery --' : 'npx orrery'
export const openAppCommand = isCheckout ? 'npm start --' : 'npx orrery'
