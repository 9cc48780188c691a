/** Exits if the build tools do not support this Node.js. Node.js 12 must be able to parse this. */
const [major = 0, minor = 0] = process.versions.node.split('.').map(Number)
const isSupported = major > 22 || (major === 22 && minor >= 12) || (major === 20 && minor >= 19)

if (!isSupported) {
  console.error(
    `Orrery cannot use Node.js ${process.versions.node}. It needs 22.12 or later, or 20.19 or a later 20.x.\n` +
      'Install Node.js 24 from https://nodejs.org/en/download, open a new terminal, and repeat the command.',
  )
  process.exit(1)
}
