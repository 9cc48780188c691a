/** Implements the parts of `node:os` that do not describe a real machine. */
import type { BuiltinModuleContext } from '../module-context.ts'
import { createUnsupportedExports } from '../unsupported-api-errors.ts'

const machineFunctions =
  'arch availableParallelism cpus freemem homedir loadavg networkInterfaces release tmpdir totalmem type uptime userInfo'

export const createOsModule = ({ instance }: BuiltinModuleContext): object => ({
  ...createUnsupportedExports(
    'os',
    machineFunctions.split(' '),
    'Pass the value with `env` in lab.ts',
  ),
  EOL: '\n',
  hostname: (): string => instance.name,
  platform: (): string => 'linux',
})
