import { type DetailHit, detailChecks, type EventPart, hitForAll } from "@/lib/core/findings/rules/details"
import type { WorkArea } from "@/lib/core/findings/schema/areas"
import type { PlanPart } from "@/lib/core/meetings/checks"
import { oncePer } from "@/lib/kernel/recent"
import { comparedHeadcounts, comparedSalutations } from "./rules/audience"
import { bannerSlips, blankSlips, comparedPlaces, ordinalSlips } from "./rules/facts"
import { mistakes, nameSlips, type TextSlip } from "./rules/names"
import { slipCases, type TextPiece, textOfPieces } from "./rules/slips"
import type { TextContext } from "./rules/text-context"
import { comparedDates, comparedTimes, comparedWeekdays } from "./rules/times"
import type { CheckedText } from "./schema"

type Part = PlanPart & EventPart & { readonly texts: readonly CheckedText[] }
type Ground = TextContext & { readonly pieces: readonly TextPiece[] }

const groundsOf = oncePer(({ plan, event, texts }: Part): Ground[] => {
  const written = texts.map(({ text, ...about }) => ({
    ...about,
    pieces: [{ field: about.kind === "sent" ? null : "text", lead: "", text }],
  }))
  const agendas = plan.meetings.map(({ id, note, agenda }) => ({
    id,
    meetingId: id,
    kind: "agenda" as const,
    pieces: [
      { field: null, lead: "", text: note },
      ...agenda.flatMap(({ title, speaker }, at) => [
        { field: `title ${at}`, lead: "\n", text: title },
        { field: `speaker ${at}`, lead: " ", text: speaker },
      ]),
    ],
  }))
  return [...written, ...agendas].flatMap((about) => {
    const text = textOfPieces(about.pieces)
    if (text === "") return []
    const meeting = plan.meetings.find(({ id }) => id === about.meetingId)
    return meeting?.cancelled ? [] : { ...about, text, plan, event, meeting }
  })
})
const namesOf = oncePer(({ text, plan }: TextContext) => nameSlips(text, plan.participants))

const AREAS: Readonly<Record<CheckedText["kind"], WorkArea>> = {
  banner: "venue",
  script: "script",
  agenda: "script",
  notice: "notice",
  sent: "notice",
  speech: "materials",
}

/** One case for each mistake in a text, however often it is made there. */
const slipCheck = (slipsOf: (context: TextContext) => TextSlip[]) =>
  ({
    severity: "blocksGate",
    mendedAt: "wordings",
    find: (part: Part) =>
      groundsOf(part).flatMap((context) => {
        const { id, kind, pieces, meeting } = context
        const cases = slipCases(pieces, slipsOf(context), { kind: kind === "agenda" ? kind : "wording", id })
        return cases.map(
          ({ count, ...slip }): DetailHit => ({
            ...slip,
            meeting,
            mendedAt: kind === "agenda" ? "meetings" : undefined,
            area: AREAS[kind],
            also: id,
            values: { paper: { word: `kinds.${kind}` }, wrong: slip.evidence.wrong, right: slip.evidence.right, count },
          }),
        )
      }),
  }) as const

/** An agenda item without its verb and its signs: a script says 作政府工作报告 for 听取《政府工作报告》. */
const gist = (words: string): string => words.replace(/^(?:听取|审议|审查|表决|通过|批准|和|并)+|[\p{P}\s]|草案/gu, "")

export const wordingChecks = detailChecks<Part>("wordings", ["plan", "event", "texts"], {
  ordinal_wrong: slipCheck(ordinalSlips),
  date_wrong: slipCheck(mistakes(comparedDates)),
  weekday_wrong: slipCheck(mistakes(comparedWeekdays)),
  time_wrong: slipCheck(mistakes(comparedTimes)),
  place_wrong: slipCheck(mistakes(comparedPlaces)),
  banner_wrong: slipCheck(bannerSlips),
  name_misspelt: slipCheck((context) => namesOf(context).names),
  post_wrong: slipCheck((context) => namesOf(context).posts),
  headcount_wrong: slipCheck(mistakes(comparedHeadcounts)),
  salutation_wrong: slipCheck(mistakes(comparedSalutations)),
  blank_left: slipCheck(blankSlips),
  item_not_in_script: {
    severity: "warning",
    area: "script",
    mendedAt: "wordings",
    find: (part) =>
      groundsOf(part).flatMap(({ id, kind, text, meeting }) => {
        if (kind !== "script" || !meeting) return []
        const textGist = gist(text)
        return hitForAll(
          meeting.agenda.map(({ title }) => title).filter((title) => !textGist.includes(gist(title))),
          { meeting, also: id },
        )
      }),
  },
  annex_missing: {
    severity: "warning",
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
