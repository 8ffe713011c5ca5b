import { phrases } from "@/lib/kernel/listed"
import { officialDateAndClock } from "@/lib/kernel/official/dates"
import { numberedHeading } from "@/lib/kernel/official/text"
import type { SnapshotMeeting } from "@/lib/session/itineraries/schema"
import type { ReportBlock, ReportPaper } from "../schema/report"
import { mattersOf } from "./matters"
import { isFinal, type Paper, placeWords } from "./paper"

/** 议程 of one meeting, or the matters of a whole event. Null when there is no item. */
export function agendaPaper(paper: Paper, meetingId?: string): ReportPaper | null {
  const { plan, t, locale } = paper
  const meetings = plan.meetings
    .filter(({ id, cancelled, agenda }) => !cancelled && agenda.length > 0 && (!meetingId || id === meetingId))
    .sort((a, b) => (a.startsAt ?? "").localeCompare(b.startsAt ?? ""))
  const [first] = meetings
  if (!first) return null
  const timeAndPlace = ({ startsAt, roomId }: SnapshotMeeting): string =>
    phrases(
      [startsAt ? officialDateAndClock(new Date(startsAt), plan.event.zone, locale) : "", placeWords(paper, roomId)],
      locale,
    )
  const items = (agenda: SnapshotMeeting["agenda"]): ReportBlock[] =>
    agenda.map(({ title, speaker }, at) => {
      const subject = title.replace(/[。；.;]$/, "")
      const item = speaker ? t("agenda.reported", { title: subject, speaker }) : subject
      const text = t(at === agenda.length - 1 ? "agenda.last" : "agenda.item", { item })
      return { kind: "text", text: agenda.length > 1 ? numberedHeading(at, text) : text }
    })
  // 第一次全体会议 does not say of which session.
  const named = /^第.{1,3}次|^预备会议/.test(first.title) ? plan.event.title + first.title : first.title
  const look = { official: true, mark: isFinal(paper) ? "" : t("draft") }
  if (meetingId || plan.meetings.length === 1)
    return {
      ...look,
      title: t("agenda.title", { of: named }),
      subtitle: timeAndPlace(first),
      blocks: items(first.agenda),
    }
  const blocks = items(mattersOf(meetings))
  if (blocks.length === 0) return null
  return { ...look, title: t("agenda.title", { of: plan.event.title }), subtitle: "", blocks }
}
