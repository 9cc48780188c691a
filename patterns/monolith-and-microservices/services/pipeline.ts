import { handle, metric, platform } from 'orrery'
import { ordersContract } from './contracts/orders.ts'
import { verifyContract } from './lib/contract-test.ts'

// The warehouse team runs this step before a release. The new
// instance would also receive customers' calls, so the step runs
// in a test environment, which has no customers.
handle('verify', async ({ version }: { version: string }) => {
  const instance = await platform.start('warehouse', { version })
  const failures = await verifyContract(instance, ordersContract)
  await platform.stop(instance)
  const canRelease = failures.length === 0
  if (canRelease) metric.count('approved')
  return { canRelease, failures }
})
