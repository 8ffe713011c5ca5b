import { assemblyOf } from "@/lib/core/events/rules/assembly"
import {
  type DetailHit,
  detailChecks,
  type EventPart,
  hitForAll,
  type NowPart,
} from "@/lib/core/findings/rules/details"
import type { PlanPart } from "@/lib/core/meetings/checks"
import { listedAs } from "@/lib/core/meetings/rules/roster-index"
import { displayNames } from "@/lib/core/people/rules/display-names"
import type { PresenceFacts } from "@/lib/core/presence/facts"
import { oncePer } from "@/lib/kernel/recent"
import { meetingOf } from "./rules/audience"
import { copyNumberText } from "./rules/copies"
import { currentVersion, hasReached, isMissing, materialStateOf, type Standing } from "./rules/standing"
import { deadlineOf, isPast } from "./rules/times"
import { labelOf } from "./rules/words"
import type { Material, MaterialFacts } from "./schema"

export type MaterialPart = PlanPart & EventPart & NowPart & MaterialFacts & Pick<PresenceFacts, "presence">

const calendarOf = ({ event, plan }: MaterialPart) => ({ event, meetings: plan.meetings })

/** The papers that are still to be used, each with its standing. */
const comingPapers = oncePer((part: MaterialPart) =>
  part.materials
    .filter((material) => !meetingOf(material, part.plan)?.cancelled && !isPast(material, calendarOf(part), part.now))
    .map((material) => ({ material, standing: materialStateOf(material, { ...part.plan, presence: part.presence }) })),
)

const about = (material: Material, part: MaterialPart, values: DetailHit["values"] = {}): DetailHit => ({
  meeting: meetingOf(material, part.plan),
  also: material.id,
  values: { title: labelOf(material), ...values },
})

const eachComing =
  (find: (material: Material, standing: Standing, part: MaterialPart) => DetailHit[] | false) => (part: MaterialPart) =>
    comingPapers(part).flatMap(({ material, standing }) => find(material, standing, part) || [])

/** One case for the people whom `idsOf` names for any paper. */
const peopleWho = (idsOf: (standing: Standing) => readonly string[]) => (part: MaterialPart) => {
  const ids = new Set(comingPapers(part).flatMap(({ standing }) => idsOf(standing)))
  const names = ids.size === 0 ? [] : [...displayNames(part.plan.participants, assemblyOf(part.event))]
  return hitForAll(names.filter(([id]) => ids.has(id)).map(([, name]) => name))
}

const place = { mendedAt: "materials", severity: "warning" } as const

export const materialChecks = detailChecks<MaterialPart>(
  "materials",
  ["plan", "event", "now", "presence", "materials"],
  {
    material_late: {
      ...place,
      find: eachComing((material, _, part) => {
        const due = deadlineOf(material, calendarOf(part))
        return (
          material.state !== "handedOut" &&
          due !== null &&
          due < part.now && [about(material, part, { due: { dayAndTime: due } })]
        )
      }),
    },
    material_for_nobody: {
      ...place,
      find: eachComing((material, { listed }, part) => listed.length === 0 && [about(material, part)]),
    },
    material_too_few: {
      ...place,
      find: eachComing((material, { due }, part) => {
        const { printed } = currentVersion(material)
        const isShort = hasReached(material, "printed") && printed > 0 && printed < due.length
        return isShort && [about(material, part, { printed, people: due.length })]
      }),
    },
    material_lacking: { ...place, find: peopleWho(({ lacking }) => lacking) },
    material_outdated: { ...place, find: peopleWho(({ outdated }) => outdated) },
    copies_not_returned: {
      ...place,
      severity: "blocksGate",
      // Once its time is over, or the others have begun to come back.
      find: (part) =>
        part.materials.flatMap((material) => {
          const isOver = isPast(material, calendarOf(part), part.now)
          const missing = material.copies.filter(isMissing)
          if (!isOver && material.copies.every(({ backAt }) => backAt === null)) return []
          const severity = isOver && missing.some(({ signedBy }) => signedBy === "") ? undefined : "warning"
          const names = missing.map(
            ({ number, holderId, holderName }) =>
              `${copyNumberText(number)} ${listedAs(part.plan.participants, holderId)?.name ?? holderName}`,
          )
          return hitForAll(names, { ...about(material, part), severity, outlastsClose: true })
        }),
    },
  },
)
