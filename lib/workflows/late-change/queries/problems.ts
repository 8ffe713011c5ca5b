import type { AnswerLine, Change } from "@/lib/core/contracts/change"
import { wordsOf } from "@/lib/core/contracts/words"
import { coverAmong } from "@/lib/core/findings/rules/cover"
import { findAll } from "@/lib/core/findings/rules/find"
import type { Finding } from "@/lib/core/findings/schema"
import { meetingChecks } from "@/lib/core/meetings/checks"
import type { KnownPlan } from "@/lib/core/meetings/queries/known-plan"
import { severitiesOf } from "@/lib/core/office/queries/settings"
import { toMinutes } from "@/lib/kernel/interval"
import { blocksPublishing, byGravity } from "@/lib/kernel/severity"
import type { Tx } from "@/lib/platform/db"
import { conflictChecks, courseChecks, foldSlotFindings } from "@/lib/schedule/conflicts/checks"
import { conflictPlan } from "@/lib/schedule/conflicts/queries/plan"
import { waiversInForce } from "@/lib/schedule/conflicts/queries/waivers"
import type { ConflictPlan } from "@/lib/schedule/conflicts/schema"
import { type SeatedMeeting, seatingChecks } from "@/lib/seating/checks"
import { findingWords } from "@/lib/workflows/readiness/queries/words"
import { arisen, PROBLEMS, placeOfFinding } from "../rules/problems"
import type { AnswerPart } from "../schema/lines"

const say = wordsOf("lateChange")

/** As many findings as are named. */
const NAMED = 8

type Asked = Omit<Change, "chosen">
/** `worse`: what the seats would newly break. `excused`: what the change waives so that fewer cards move. */
export type SeatProblems = { readonly worse: readonly SeatedMeeting[]; readonly excused: readonly SeatedMeeting[] }

/** What the ordinary checks of the schedule find after the change and not before. */
async function ofSchedule(
  {
    event,
    before,
    after,
    moved,
    what,
    lastDay,
  }: Pick<Asked, "event" | "before" | "after" | "moved" | "what" | "lastDay">,
  read: KnownPlan,
  tx: Tx,
): Promise<Finding[]> {
  if (moved.length === 0 && what !== "joins" && what !== "delegation") return []
  const plan = await conflictPlan(lastDay ? { ...read, event: { ...event, endsOn: lastDay } } : read, tx)
  const chosen = await severitiesOf(event, tx)
  const waiverOf = coverAmong([...(await waiversInForce(event.id, tx)).values()])
  const planAt = ({ meetings, participants }: Asked["after"]): ConflictPlan => ({ ...plan, meetings, participants })
  const open = (state: ConflictPlan, endsOn = event.endsOn): Finding[] =>
    findAll<{ plan: ConflictPlan; event: Asked["event"] }>(
      [conflictChecks, courseChecks, meetingChecks],
      { event: { ...event, endsOn }, plan: state },
      chosen,
    ).filter((finding) => !waiverOf(finding))
  const changed = planAt(after)
  return foldSlotFindings(arisen(open(planAt(before)), open(changed, lastDay)), changed)
}

function lineOf(finding: Finding, at: number, zone: string, excused: boolean): AnswerLine {
  const blocks = blocksPublishing(finding) && !excused
  const [cure] = (blocks && finding.cures?.()) || []
  const words = say((t, locale) => {
    const wording = findingWords(locale, zone)
    const text = wording.finding(finding)
    if (excused) return t("problems.excused", { text })
    if (!blocks) return text
    const way = cure ? t("problems.cure", { cure: wording.cure(finding, cure.sentence) }) : t("problems.chooseAgain")
    return t("problems.blocks", { text: text.replace(/[。.]$/, ""), way })
  })
  return { key: `${placeOfFinding(finding)} ${at}`, words, tone: blocks ? "open" : "warning" }
}

/** A meeting that keeps its hour when the event ends today may land in the past. */
const ofPast = ({ lastDay, moved, now }: Asked): AnswerLine[] =>
  moved
    .filter(({ from }) => lastDay && from !== null && from < toMinutes(now))
    .map(({ id, title }) => ({ key: `past ${id}`, tone: "warning", words: say((t) => t("days.past", { title })) }))

/**
 * The problems that a change brings, the gravest first. An open line would have it refused. The preview, the record and the checker's
 * page show these same lines. `first`: lines that stand before all others. Also the seats' findings that are to be waived.
 */
export async function problemsOf(
  change: Asked,
  { read, seats, first }: { read: KnownPlan; seats: SeatProblems; first: readonly AnswerLine[] },
  tx: Tx,
): Promise<{ part: AnswerPart; excused: Finding[] }> {
  const { zone } = change.event
  const chosen = await severitiesOf(change.event, tx)
  const ofSeats = (seating: readonly SeatedMeeting[]): Finding[] => findAll([seatingChecks], { seating }, chosen)
  const excused = ofSeats(seats.excused)
  const found = [...(await ofSchedule(change, read, tx)), ...ofSeats(seats.worse)].sort(byGravity)
  const count = found.length - NAMED
  const lines: AnswerLine[] = [
    ...first,
    ...ofPast(change),
    ...found.slice(0, NAMED).map((finding, at) => lineOf(finding, at, zone, false)),
    ...(count > 0 ? [{ key: "more", words: say((t) => t("problems.more", { count })), tone: "warning" as const }] : []),
    ...excused.map((finding, at) => lineOf(finding, NAMED + at, zone, true)),
  ]
  return { part: { by: PROBLEMS, title: say((t) => t("problems.title")), lines }, excused }
}

/** What would block publishing if meetings moved so. Writes nothing. */
export async function clashesOf(
  change: Parameters<typeof ofSchedule>[0],
  read: KnownPlan,
  tx: Tx,
): Promise<AnswerLine[]> {
  const found = (await ofSchedule(change, read, tx)).filter(blocksPublishing).slice(0, NAMED)
  return found.map((finding, at) => lineOf(finding, at, change.event.zone, false))
}
