import type { MeetingInput, MeetingLine } from "@/lib/core/contracts/meeting-lines"
import { listed, phrases } from "@/lib/kernel/listed"
import { db } from "@/lib/platform/db"
import { wordsFor } from "@/lib/platform/messages"
import { mayAskForTime } from "../policy"
import { liaisonsOf } from "./joint"
import { requestsWhere } from "./requests"

/** Where the office has neighbours: the units of a joint meeting, and how many leaders have agreed. */
export async function meetingLines({ actor, meeting, locale }: MeetingInput): Promise<MeetingLine[]> {
  if (meeting.from === null || (await db().neighbour.count()) === 0) return []
  const [liaisons, requests] = await Promise.all([
    liaisonsOf(meeting.id),
    requestsWhere(db(), { meetingId: meeting.id }),
  ])
  const t = wordsFor(locale, "neighbours")
  const units = liaisons.filter(({ neighbourId }) => neighbourId).map(({ unit }) => unit)
  const agreed = requests.filter(({ state }) => state === "yes").length
  const isUnsettled = requests.some(({ state }) => state !== "yes" && state !== "waiting")
  const answers = requests.length > 0 ? t("joint.agreed", { agreed, asked: requests.length }) : ""
  const text = phrases([listed(units, locale), answers], locale)
  return [
    {
      stage: "before",
      order: 25,
      area: "people",
      label: t("joint.line"),
      text: text || t("joint.none"),
      state: text === "" ? "none" : isUnsettled ? "attention" : agreed < requests.length ? "open" : "done",
      action: mayAskForTime(actor) ? { label: t("joint.open"), href: `/neighbours/joint/${meeting.id}` } : null,
    },
  ]
}
