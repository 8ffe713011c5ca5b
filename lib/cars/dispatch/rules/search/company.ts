import type { Job } from "../model/jobs"
import { jobOfNode, mayShare } from "../model/model"
import type { Workspace } from "./workspace"

const isWaitingPlace = (place: Int32Array, job: Job, node: number): boolean =>
  place[node] === place[2 * job.firstRide + 1] || place[node] === place[2 * job.firstRide + 2]

/** Whether the route keeps the rules about who is in the car: allowed cars, sharing, and staying where it waits. */
export function keepsCompany(work: Workspace, vehicle: string, size: number): boolean {
  const { model, nodes } = work
  const aboard: Job[] = []
  const awaited: Job[] = []
  for (let point = 1; point < size - 1; point++) {
    const node = nodes[point] as number
    const job = jobOfNode(model, node)
    const isOut = node >> 1 === job.firstRide
    for (const other of awaited) if (!isWaitingPlace(model.place, other, node)) return false
    if (node & 1) {
      aboard.splice(aboard.indexOf(job), 1)
      if (job.waits && isOut && model.jobOfRide[node >> 1] !== work.halfPlaced) awaited.push(job)
      continue
    }
    if (job.request.vehicles && !job.request.vehicles.includes(vehicle)) return false
    if (aboard.includes(job)) return false
    if (job.waits && !isOut) {
      if (!awaited.includes(job)) return false
      awaited.splice(awaited.indexOf(job), 1)
    }
    if (model.keepsApart) for (const other of aboard) if (!mayShare(job.request, other.request)) return false
    aboard.push(job)
  }
  return awaited.length === 0
}
