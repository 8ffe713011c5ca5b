import type { MeetingPlan } from "@/lib/core/meetings/schema"

/** Stands for a meeting that is not saved yet, when rooms are judged for it. */
export const NEW_MEETING: MeetingPlan = {
  id: "",
  eventId: "",
  parentId: null,
  code: "",
  title: "",
  kind: "OTHER",
  from: null,
  to: null,
  roomId: null,
  layout: "",
  scopes: [],
  scopeText: "",
  chairText: "",
  note: "",
  dress: "",
  position: 0,
  cancelled: false,
  revision: 0,
  agenda: [],
}
