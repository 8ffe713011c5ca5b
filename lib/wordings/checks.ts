import { type DetailHit, detailChecks, type EventPart, hitForAll } from "@/lib/findings/rules/details"
import type { WorkArea } from "@/lib/findings/schema/areas"
import { groupedBy } from "@/lib/kernel/grouped"
import { oncePer } from "@/lib/kernel/recent"
import type { PlanPart } from "@/lib/meetings/checks"
import {
  bannerSlips,
  blankSlips,
  dateSlips,
  ordinalSlips,
  placeSlips,
  type TextGround,
  timeSlips,
  weekdaySlips,
} from "./rules/facts"
import { nameSlips, type TextSlip } from "./rules/names"
import type { CheckedText } from "./schema"

type Part = PlanPart & EventPart & { readonly texts: readonly CheckedText[] }
/** Characters that are quoted on each side of a slip. */
const AROUND = 12

const groundsOf = oncePer(({ plan, event, texts }: Part): TextGround[] => {
  const agendas = plan.meetings.map(
    ({ id, note, agenda }): CheckedText => ({
      id,
      meetingId: id,
      kind: "agenda",
      text: [note, ...agenda.map(({ title, speaker }) => `${title} ${speaker}`)].join("\n"),
    }),
  )
  const all = [...texts, ...agendas]
    .filter(({ text }) => text !== "")
    .map((text) => ({ ...text, plan, event, meeting: plan.meetings.find(({ id }) => id === text.meetingId) }))
  return all.filter(({ meeting }) => !meeting?.cancelled)
})
const namesOf = oncePer(({ text, plan }: TextGround) => nameSlips(text, plan.participants))

const AREAS: Readonly<Record<CheckedText["kind"], WorkArea>> = {
  banner: "venue",
  script: "script",
  agenda: "script",
  notice: "notice",
  sent: "notice",
  speech: "materials",
}

/** One case for each mistake in a text, however often it is made there. */
const slipCheck = (source: string, slipsOf: (ground: TextGround) => TextSlip[]) =>
  ({
    severity: "blocksGate",
    source,
    mendedAt: "wordings",
    find: (part: Part) =>
      groundsOf(part).flatMap((ground) =>
        [...groupedBy(slipsOf(ground), ({ wrong, right }) => `${wrong} ${right}`).values()].map((slips): DetailHit => {
          const { id, kind, text, meeting } = ground
          const { at, wrong, right } = slips[0] as TextSlip
          const end = at + wrong.length
          const evidence = {
            before:
              text
                .slice(Math.max(0, at - AROUND), at)
                .split("\n")
                .at(-1) ?? "",
            wrong,
            right,
            after: text.slice(end, end + AROUND).split("\n")[0] ?? "",
          }
          const mend =
            right !== "" && kind !== "sent" && kind !== "agenda"
              ? { wordingId: id, places: slips.map((slip) => slip.at) }
              : undefined
          return {
            meeting,
            evidence,
            mend,
            area: AREAS[kind],
            also: id,
            values: { paper: { word: `kinds.${kind}` }, wrong, right, count: slips.length },
          }
        }),
      ),
  }) as const

/** An agenda item without its verb and its signs: a script says 作政府工作报告 for 听取《政府工作报告》. */
const gist = (words: string): string => words.replace(/^(?:听取|审议|审查|表决|通过|批准|和|并)+|[\p{P}\s]|草案/gu, "")

export const wordingChecks = detailChecks<Part>("wordings", ["plan", "event", "texts"], {
  ordinal_wrong: slipCheck("handbook 19, 91", ordinalSlips),
  date_wrong: slipCheck("handbook 18, 91", dateSlips),
  weekday_wrong: slipCheck("handbook 14", weekdaySlips),
  time_wrong: slipCheck("handbook 18", timeSlips),
  place_wrong: slipCheck("handbook 18", placeSlips),
  banner_wrong: slipCheck("handbook 18, 98", bannerSlips),
  name_misspelt: slipCheck("handbook 18, 58", (ground) => namesOf(ground).names),
  post_wrong: slipCheck("handbook 18", (ground) => namesOf(ground).posts),
  blank_left: slipCheck("handbook 80", blankSlips),
  item_not_in_script: {
    severity: "warning",
    source: "handbook 18",
    area: "script",
    mendedAt: "wordings",
    find: (part) =>
      groundsOf(part).flatMap(({ id, kind, text, meeting }) => {
        if (kind !== "script" || !meeting) return []
        const said = gist(text)
        return hitForAll(
          meeting.agenda.map(({ title }) => title).filter((title) => !said.includes(gist(title))),
          { meeting, also: id },
        )
      }),
  },
  annex_missing: {
    severity: "warning",
    source: "handbook 31",
    area: "notice",
    mendedAt: "wordings",
    find: (part) =>
      groundsOf(part)
        .filter(
          ({ kind, text }) =>
            (kind === "notice" || kind === "sent") && /见附件|附后/u.test(text) && !/^[ \u3000]{0,8}附件/mu.test(text),
        )
        .map(({ id, meeting }) => ({ meeting, also: id })),
  },
})
