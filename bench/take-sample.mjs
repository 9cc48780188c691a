/** Runs a bundled suite once and prints its sample as JSON. The suite receives this folder. */
const { measure } = await import(String(process.argv[2]))
const sample = await measure(import.meta.dirname)
process.stdout.write(JSON.stringify(sample), () => process.exit(0))
