/** Exits if this Node.js is too old. Node.js 12 must be able to parse this. */
if (Number.parseInt(process.versions.node, 10) < 26) {
  console.error(
    `Orrery cannot use Node.js ${process.versions.node}. It needs 26 or later.\n` +
      'Install Node.js 26 from https://nodejs.org/en/download, open a new terminal, and repeat the command.',
  )
  process.exit(1)
}
