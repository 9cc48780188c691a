/** Finds Node.js 24 or later, for comparisons whose results differ in older versions. */
import { spawnSync } from 'node:child_process'
import path from 'node:path'

const tools = process.env.ORRERY_PROJECT_TOOLS
const candidates = [process.execPath, ...(tools ? [path.join(tools, 'bin', 'node')] : [])]

const isCurrent = (file: string): boolean =>
  Number.parseInt(String(spawnSync(file, ['-p', 'process.versions.node']).stdout), 10) >= 24

export const currentNode: string | null = candidates.find(isCurrent) ?? null
