import path from 'node:path'
import { sandboxGrants } from './sandbox-access.mjs'

/**
 * Returns why Electron exited during its start, and what to do about it.
 * @param {string} program
 * @param {{ code: number, stderr: string }} exit
 * @returns {[reason: string, ...remedy: string[]]}
 */
export function explainWindowFailure(program, { code, stderr }) {
  if (stderr.includes('Running as root'))
    return [
      'Chromium’s sandbox does not work as root.',
      'Start Orrery as an ordinary user, without sudo.',
    ]
  if (/SUID sandbox|No usable sandbox/.test(stderr)) {
    const helper = path.join(path.dirname(program), 'chrome-sandbox').replaceAll("'", "'\\''")
    return [
      'This system restricts the user namespaces that Chromium’s sandbox needs.',
      ...(helper.includes(' ')
        ? ['Move Orrery to a path without spaces, and start it again for the next step.']
        : [
            'Run these commands after each npm ci, and start Orrery again:',
            `  sudo chown root '${helper}'`,
            `  sudo chmod 4755 '${helper}'`,
          ]),
    ]
  }
  if (/Sandboxed processes cannot read|Sandbox cannot access executable/.test(stderr)) {
    const words = [path.win32.dirname(program), ...sandboxGrants]
    const [folder, ...grants] = words.map((word) => `'${word.replaceAll("'", "''")}'`)
    return [
      'Windows does not let Chromium’s sandbox read Electron’s folder.',
      'Run this command in PowerShell, and start Orrery again:',
      `  icacls ${folder} /grant ${grants.join(' ')}`,
    ]
  }
  const library = /error while loading shared libraries: ([^:]+)/.exec(stderr)?.[1]
  if (library !== undefined) {
    return [
      `The library ${library} is missing.`,
      'Install GTK 3, NSS, GBM, and ALSA. On Ubuntu 24.04, run:',
      '  sudo apt install libgtk-3-0t64 libnss3 libgbm1 libasound2t64',
    ]
  }
  if (/Missing X server|Failed to connect to Wayland|cannot open display/.test(stderr))
    return [
      'The display cannot be reached.',
      'Start Orrery from a terminal in your desktop session.',
    ]
  return [
    stderr.trim().split('\n').at(-1) || `Electron exited with code ${code} and no message.`,
    'To download Electron again, run npm ci. See also "Troubleshooting" in docs/learn/installing.md.',
  ]
}
