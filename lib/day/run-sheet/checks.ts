import type { DetailHit } from "@/lib/core/findings/rules/details"
import { detailChecks, hitForAll } from "@/lib/core/findings/rules/details"
import type { WorkArea } from "@/lib/core/findings/schema/areas"
import { onlyOneCalled } from "@/lib/core/meetings/rules/calling"
import { listedAs } from "@/lib/core/meetings/rules/roster-index"
import { beginningWithin } from "@/lib/core/meetings/rules/upcoming"
import { isPlenary, kindRules } from "@/lib/core/meetings/schema/kinds"
import type { Participant } from "@/lib/core/people/schema"
import type { SaidPart } from "@/lib/core/presence/checks"
import { absentOf } from "@/lib/core/presence/rules/at-meeting"
import { heldOf } from "@/lib/core/presence/rules/meeting-lists"
import { presenceOfPlain } from "@/lib/core/presence/rules/plain"
import { oncePer } from "@/lib/kernel/recent"
import type { Severity } from "@/lib/kernel/severity"
import type { StagePart } from "@/lib/seating/checks"
import { slipHits } from "@/lib/session/proofreading/rules/slips"
import type { TaskRecord } from "@/lib/session/tasks/schema"
import { followsAgenda, peopleOfSheet } from "./rules/edit"
import type { SheetContext } from "./rules/fields"
import { agendaKeys, callsOnStaff, chairOfSheet, paperMark, rostrumMark, shownSteps } from "./rules/fields"
import type { ShownStep, StoredSheet } from "./schema"
import { KEY_POSTS, RUN_PAPERS, SCRIPT_FIELD } from "./schema/choices"

type Part = StagePart & SaidPart & { readonly sheets: readonly StoredSheet[] }
type Read = SheetContext & { readonly sheet: StoredSheet; readonly steps: readonly ShownStep[] }

/** The sheets of meetings that are not over, each with the steps that take place. */
const sheetsOf = oncePer(({ plan, event, now, stages, sheets }: Part): Read[] =>
  sheets.flatMap((sheet) => {
    const meeting = plan.meetings.find(({ id }) => id === sheet.meetingId)
    if (!meeting || meeting.cancelled || (meeting.to ?? Infinity) <= now) return []
    const context = {
      plan,
      event,
      meeting,
      rostrum: stages.find(({ meetingId }) => meetingId === meeting.id)?.rostrum ?? [],
    }
    return { ...context, sheet, steps: shownSteps(sheet, context).filter(({ minutes }) => minutes > 0) }
  }),
)

const ofSheet = (severity: Severity, find: (read: Read) => readonly DetailHit[], area?: WorkArea) =>
  ({
    severity,
    area,
    mendedAt: "runSheet",
    find: (part: Part) =>
      sheetsOf(part).flatMap((read) => find(read).map((hit) => ({ ...hit, meeting: read.meeting }))),
  }) as const

const stepsWhere =
  (wrong: (step: ShownStep) => boolean) =>
  ({ steps }: Read) =>
    hitForAll(steps.filter(wrong).map(({ title }) => title))

const keyPosts =
  (lacks: (holder?: Participant, backup?: Participant) => boolean) =>
  ({ sheet, meeting, plan }: Read) =>
    (isPlenary(meeting) ? KEY_POSTS : []).flatMap((post) => {
      const { personId = null, backupId = null } = sheet.crew.find((member) => member.post === post) ?? {}
      return lacks(listedAs(plan.participants, personId), listedAs(plan.participants, backupId))
        ? { values: { post } }
        : []
    })

/** What was typed beside the fields is compared like any other text. */
function typedSlips({ sheet, plan, event, meeting }: Read): DetailHit[] {
  // Fields are blanked to their own length, so that every word keeps its place.
  const pieces = sheet.steps.flatMap(({ id, minutes, script }) =>
    minutes === 0
      ? []
      : { field: id, lead: "\n", text: script.replace(SCRIPT_FIELD, (field) => "…".repeat(field.length)) },
  )
  return slipHits({ id: meeting.id, meetingId: meeting.id, kind: "script", plan, event, meeting }, pieces, "script")
}

export const runSheetChecks = detailChecks<Part>("runSheet", ["plan", "event", "now", "stages", "sheets"], {
  run_sheet_missing: {
    severity: "warning",
    mendedAt: "runSheet",
    find: ({ plan, now, event, sheets }) =>
      beginningWithin(3, plan.meetings, now, event.zone).flatMap((meeting) =>
        isPlenary(meeting) && sheets.every(({ meetingId }) => meetingId !== meeting.id) ? { meeting } : [],
      ),
  },
  script_behind_agenda: ofSheet("blocksGate", ({ sheet, meeting }) =>
    followsAgenda(sheet.steps, meeting) ? [] : [{ also: `${agendaKeys(meeting)}` }],
  ),
  script_behind_rostrum: ofSheet("warning", (read) =>
    read.sheet.rostrumSeen === rostrumMark(read) ? [] : [{ also: rostrumMark(read) }],
  ),
  script_print_outdated: ofSheet("blocksGate", (read) =>
    RUN_PAPERS.flatMap((paper) => {
      const mark = read.sheet.printed[paper]
      const also = mark && paperMark(paper, read.sheet, read)
      return also === mark ? [] : { also, values: { paper } }
    }),
  ),
  script_field_open: ofSheet("blocksGate", ({ steps }) => hitForAll([...new Set(steps.flatMap(({ open }) => open))])),
  script_differs: ofSheet("blocksGate", typedSlips),
  run_sheet_too_long: ofSheet("warning", ({ steps, meeting: { from, to } }) => {
    const minutes = from === null || to === null ? 0 : steps.reduce((end, step) => end + step.minutes, from) - to
    return minutes > 0 ? [{ values: { minutes } }] : []
  }),
  step_without_person: ofSheet(
    "blocksGate",
    stepsWhere(
      (step) =>
        step.who === "" || step.cues.some(({ name }) => name === "") || (callsOnStaff(step) && step.hand === ""),
    ),
  ),
  step_person_away: ofSheet("blocksGate", (read) => {
    const ids = [
      ...peopleOfSheet(read.sheet),
      ...read.sheet.awards.flatMap(({ presenter }) => onlyOneCalled(read, presenter)?.id ?? []),
    ]
    const away = absentOf(new Set(ids), presenceOfPlain(read.plan.said ?? []), heldOf(read.meeting))
    return hitForAll(away.map(({ participationId }) => listedAs(read.plan.participants, participationId)?.name ?? ""))
  }),
  chair_not_on_rostrum: ofSheet("blocksGate", (read) => {
    const chair = chairOfSheet(read.sheet, read)
    return chair && read.rostrum.length > 0 && read.rostrum.every(({ id }) => id !== chair.id)
      ? [{ values: { name: chair.name } }]
      : []
  }),
  step_without_microphone: ofSheet(
    "warning",
    (read) => (isPlenary(read.meeting) ? stepsWhere(({ script, mic }) => script !== "" && mic === "")(read) : []),
    "equipment",
  ),
  anthem_without_music: ofSheet(
    "warning",
    stepsWhere(({ title, music }) => title.includes("国歌") && music === ""),
    "equipment",
  ),
  post_unstaffed: ofSheet(
    "blocksGate",
    keyPosts((holder) => !holder),
  ),
  post_without_backup: ofSheet(
    "warning",
    keyPosts((holder, backup) => holder !== undefined && (!backup || backup === holder)),
  ),
  crew_arrives_late: ofSheet("warning", ({ sheet, plan, event }) => {
    const minutes = event.settings.limits.crewEarlyMinutes
    return hitForAll(
      sheet.crew.flatMap(
        ({ early, personId }) => (early < minutes && listedAs(plan.participants, personId)?.name) || [],
      ),
      { values: { minutes } },
    )
  }),
  award_without_presenter: ofSheet("blocksGate", ({ sheet, plan }) => {
    const names = new Set(sheet.awards.length > 0 ? plan.participants.map(({ name }) => name) : [])
    return hitForAll(sheet.awards.filter(({ presenter }) => !names.has(presenter)).map(({ recipient }) => recipient))
  }),
})

/** A set of its own: it reads the tasks, and an edit of those should not have all scripts read again. */
export const recorderChecks = detailChecks<Omit<Part, "stages"> & { readonly work: readonly TaskRecord[] }>(
  "runSheet",
  ["plan", "event", "now", "sheets", "work"],
  {
    without_recorder: {
      severity: "warning",
      area: "people",
      mendedAt: "runSheet",
      find({ plan, event, now, sheets, work }) {
        const recorded = new Set(
          [
            ...sheets.filter(({ crew }) =>
              crew.some(({ post, personId }) => post === "recorder" && listedAs(plan.participants, personId)),
            ),
            ...work.filter(({ title, ownerId }) => ownerId !== null && /记录|\bminutes\b/i.test(title)),
          ].map(({ meetingId }) => meetingId),
        )
        // Plenaries need a run sheet, and that has its key posts.
        return beginningWithin(3, plan.meetings, now, event.zone).flatMap((meeting) =>
          kindRules(meeting.kind).quorum !== "none" && !isPlenary(meeting) && !recorded.has(meeting.id)
            ? { meeting }
            : [],
        )
      },
    },
  },
)
