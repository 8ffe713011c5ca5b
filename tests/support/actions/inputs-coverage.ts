import type { Trial } from "./inputs"
import { WORLD } from "./world"

const { eventId, thirdPersonId } = WORLD

export const coverageInputs: Record<string, Trial> = {
  fillHolesAction: {
    input: { eventId, id: thirdPersonId, chosen: [{ column: "seat", key: "recommended" }] },
    mayRefuse: ["coverage_changed"],
  },
  releaseLeftBehindAction: { input: { eventId } },
  chooseHandbookAction: { input: { eventId, notes: "请勿吸烟。", offered: ["seats"], on: [] } },
}
