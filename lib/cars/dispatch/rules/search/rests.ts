import type { DispatchRules } from "../../schema"
import type { Shift } from "../model/shifts"
import { TOLERANCE } from "./timeline"
import type { Workspace } from "./workspace"

type Rest = NonNullable<DispatchRules["rest"]>

export function needsRest({ line, drive }: Workspace, shift: Shift, rest: Rest): boolean {
  let driven = shift.drivenBefore + shift.drivenAfter
  for (let point = 1; point < line.size; point++) driven += drive[point] as number
  return driven > rest.after + TOLERANCE
}

/**
 * Writes the driver's rests into the gaps of the timeline. A halt that `times` has anyway serves as a rest, and is kept from then
 * on. Without one, the driver stops on the road when the time at the wheel is up.
 */
export function addRests({ line, drive, times, rests, model }: Workspace, shift: Shift, rest: Rest): void {
  const serviceAt = (point: number): number => model.service[line.node[point] as number] as number
  const keep = (point: number, count: number): void => {
    if (point === 0) line.from[0] = Math.max(line.from[0] as number, shift.from + rest.minutes)
    else {
      const needed = serviceAt(point - 1) + (drive[point] as number) + count * rest.minutes
      line.gap[point] = Math.max(line.gap[point] as number, needed)
    }
  }
  let driven = shift.drivenBefore
  let halt = (times[0] as number) - shift.from >= rest.minutes ? 0 : -1
  let sinceHalt = 0
  const restAtHalt = (coming: number): void => {
    if (halt < 0 || driven + coming <= rest.after + TOLERANCE) return
    keep(halt, (rests[halt] as number) + 1)
    driven = sinceHalt
    halt = -1
  }
  for (let point = 1; point < line.size; point++) {
    const minutes = drive[point] as number
    if (serviceAt(point - 1) >= rest.minutes) {
      driven = 0
      halt = -1
    }
    restAtHalt(minutes)
    const count = Math.max(0, Math.ceil((driven + minutes - TOLERANCE) / rest.after) - 1)
    rests[point] = count
    keep(point, count)
    driven += minutes - count * rest.after
    sinceHalt += minutes
    const standing = (times[point] as number) - (times[point - 1] as number) - serviceAt(point - 1) - minutes
    if (standing < (count + 1) * rest.minutes) continue
    halt = point
    sinceHalt = 0
  }
  const end = line.size - 1
  if (driven + shift.drivenAfter <= rest.after + TOLERANCE) return
  if ((times[end] as number) + rest.minutes > shift.to) restAtHalt(shift.drivenAfter)
  if (driven + shift.drivenAfter > rest.after + TOLERANCE)
    line.to[end] = Math.min(line.to[end] as number, shift.to - rest.minutes)
}
