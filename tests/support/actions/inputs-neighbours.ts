import type { Trial } from "./inputs"
import { WORLD } from "./world"

/** Neighbours belong to the office, so the organiser of any event keeps them. Nothing is fetched here: no row has an address. */
const unknown = (input: object, refusal: string): Trial => ({ input, mayRefuse: [refusal] })
const ofNeighbour = (more: object = {}): Trial => unknown({ neighbourId: "none", ...more }, "no_such_neighbour")
const calendar = new File(["BEGIN:VCALENDAR\r\nEND:VCALENDAR\r\n"], "busy.ics")
const { meetingId, humanId, roomId } = WORLD

export const neighbourInputs: Record<string, Trial> = {
  saveNeighbourAction: { input: { name: "县政府办" }, allowedFor: ["other_organiser"] },
  removeNeighbourAction: ofNeighbour(),
  shareBusyTimesAction: ofNeighbour({ personIds: [humanId] }),
  setShareLinkAction: ofNeighbour({ open: true }),
  subscribeToNeighbourAction: ofNeighbour({ url: "no address" }),
  importBusyFileAction: ofNeighbour({ file: calendar }),
  refreshNeighbourFeedAction: unknown({ feedId: "none" }, "no_such_neighbour_feed"),
  removeNeighbourFeedAction: unknown({ feedId: "none" }, "no_such_neighbour_feed"),
  matchNeighbourNameAction: unknown({ nameId: "none", personIds: [] }, "no_such_neighbour_feed"),
  saveJointMeetingAction: { input: { meetingId, liaisonName: "丁小满", units: [] } },
  saveTimeRequestAction: {
    input: { meetingId, neighbourId: "none", leaderName: "贺振华", matter: "座谈会" },
    mayRefuse: ["no_such_neighbour", "time_request_closed"],
  },
  withdrawTimeRequestAction: unknown({ requestId: "none" }, "no_such_time_request"),
  saveScreenAction: { input: { name: "电子桌牌", roomId } },
  removeScreenAction: unknown({ screenId: "none" }, "no_such_screen"),
}
