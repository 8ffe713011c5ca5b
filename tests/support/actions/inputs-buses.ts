import type { Trial } from "./inputs"
import { WORLD } from "./world"

const { eventId, meetingId, staffId, personId } = WORLD
const mayRefuse = ["changed_meanwhile"]
const participationIds = [personId]
const arrival = { eventId, participationId: personId }
const sitting = { eventId, sittingId: "sitting" }
const lunch = { name: "午餐", from: "12:00", to: "13:00" }
const noSitting = ["no_such_sitting"]

export const busAndMealInputs: Record<string, Trial> = {
  saveBusAction: { input: { eventId, name: "1号车", seats: 45, leaderId: staffId } },
  removeBusAction: { input: { eventId, busId: "bus" }, mayRefuse },
  saveRunsAction: { input: { eventId, meetingIds: [meetingId], busIds: ["bus"], before: 40, minutes: 15 }, mayRefuse },
  removeRunsAction: { input: { eventId, meetingId, busIds: ["bus"] }, mayRefuse },
  seatRidersAction: { input: { eventId, participationIds, to: "ownWay" } },
  adoptRidersAction: { input: { eventId, seen: "" }, mayRefuse },
  saveArrivalAction: { input: { ...arrival, due: "2027-01-12T15:20", station: "云溪东站" } },
  removeArrivalAction: { input: arrival, mayRefuse },
  takeReceiptsAction: { input: { eventId }, mayRefuse: ["no_receipt_readable"] },
  sendPickUpsAction: { input: { eventId, destination: "云溪宾馆" }, mayRefuse: ["nothing_to_send"] },
  delayArrivalAction: { input: { ...arrival, lateMinutes: 20 }, mayRefuse },
  fitMealsAction: { input: { eventId, kind: "missing", seen: "other" }, mayRefuse: ["changed_meanwhile"] },
  planMealsAction: {
    input: {
      eventId,
      firstDay: "2027-01-13",
      lastDay: "2027-01-13",
      meals: [{ ...lunch, wanted: true, audience: "everybody" }],
    },
    mayRefuse: ["meals_none_new"],
  },
  saveSittingAction: { input: { eventId, ...lunch, day: "2027-01-13", place: "职工食堂" } },
  removeSittingAction: { input: sitting, mayRefuse: noSitting },
  orderMealAction: { input: sitting, mayRefuse: noSitting },
  servedAction: { input: { ...sitting, served: 3 }, mayRefuse: noSitting },
  mealChoiceAction: {
    input: { eventId, participationIds, sittingIds: ["sitting"], choice: "packed" },
    mayRefuse: noSitting,
  },
  dietAction: { input: { eventId, participationIds, diet: "halal" } },
}
