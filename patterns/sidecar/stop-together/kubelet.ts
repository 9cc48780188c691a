// This service stands for the agent that runs the pods of one
// machine. Kubernetes calls that agent the kubelet.
import { handle, platform, state } from 'orrery'

// The pod's volume is deleted when both processes have stopped.
handle('deletePod', async () => {
  const names = ['checkout', 'shipper']
  await Promise.all(names.map((name) => platform.stop(name, { drainMs: 100 })))
  state.pod = 'deleted'
})
