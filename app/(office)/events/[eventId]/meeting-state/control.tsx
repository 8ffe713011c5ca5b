import { StateControl } from "@/components/core/meeting-state/state-control"
import type { MeetingInEvent } from "@/lib/day/attendance/schema/inputs"
import { requireActor } from "@/lib/platform/auth"
import { clock } from "@/lib/platform/clock"
import { stateViewFor } from "@/lib/workflows/proceedings/queries"
import { changeMeetingStateAction, stillOpenAction } from "./actions"

/** The state of a meeting, with its buttons for those who may change it. Nothing for a meeting that is cancelled or has no time. */
export async function MeetingStateControl({ eventId, meetingId }: MeetingInEvent) {
  const view = await stateViewFor(await requireActor(), { eventId, meetingId }, clock.now())
  return view && <StateControl view={view} actions={{ change: changeMeetingStateAction, stillOpen: stillOpenAction }} />
}
