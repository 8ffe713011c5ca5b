import type { MeetingInput, MeetingLine } from "@/lib/core/contracts/meeting-lines"
import { beginsTogether } from "@/lib/core/meetings/schema/kinds"
import { clock } from "@/lib/platform/clock"
import { db } from "@/lib/platform/db"
import { wordsFor } from "@/lib/platform/messages"
import { mayReadMinutes, mayWriteMinutes } from "../policy"
import { minutesPath } from "../schema/minutes"
import { minutesPageData, stageOf } from "./minutes"
import { openDecisionsBefore } from "./open-decisions"

/** Before the meeting the open decisions of its series, during it the record, and after it the minutes. */
export async function meetingLines({
  actor,
  event,
  membership,
  meeting,
  phase,
  locale,
}: MeetingInput): Promise<MeetingLine[]> {
  if (!mayReadMinutes(actor, membership) || !beginsTogether(meeting.kind)) return []
  const t = wordsFor(locale, "minutes")
  const href = minutesPath(meeting.id)
  const [row, open] = await Promise.all([
    db().minutes.findUnique({
      where: { meetingId: meeting.id },
      select: {
        submitted: true,
        returnedFor: true,
        letter: { select: { number: true, signedAt: true, noticeId: true } },
      },
    }),
    openDecisionsBefore(meeting.id),
  ])
  const stage = stageOf(row)
  const issued = stage === "issued" ? await minutesPageData(db(), { event, membership }, meeting.id, clock.now()) : null
  const isSigned = stage === "signed" || stage === "issued"
  const carried: MeetingLine = {
    stage: "during",
    order: 35,
    area: "materials",
    label: t("onPage.earlier"),
    text: t("open.count", { count: open.length }),
    state: "none",
    action: { label: t("onPage.open"), href },
  }
  const mayStart = mayWriteMinutes(actor, membership) && !meeting.cancelled
  const start = mayStart ? { label: t("start"), href, startsMinutesOf: meeting.id } : null
  const record: MeetingLine = {
    stage: "during",
    order: 40,
    area: "materials",
    label: t("onPage.record"),
    text: t(row ? (stage === "draft" ? "onPage.begun" : "onPage.written") : "stages.none"),
    state: row ? (stage === "draft" ? "open" : "done") : "none",
    action: row ? { label: t("onPage.open"), href } : start,
  }
  const minutes: MeetingLine = {
    stage: "after",
    order: 20,
    area: "materials",
    label: t("onPage.minutes"),
    text: [
      t(row?.returnedFor ? "stages.returned" : `stages.${stage}`),
      isSigned && row?.letter?.number,
      issued?.needsCorrection && t("onPage.differs"),
    ]
      .filter(Boolean)
      .join(" · "),
    state: issued
      ? issued.needsCorrection
        ? "attention"
        : "done"
      : row
        ? phase === "closed"
          ? "attention"
          : "open"
        : "none",
    action: row ? { label: t("onPage.open"), href: `${href}/issue` } : null,
  }
  return [...(open.length > 0 ? [carried] : []), record, minutes]
}
