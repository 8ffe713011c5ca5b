import type { DetailHit, NowPart } from "@/lib/core/findings/rules/details"
import { detailChecks } from "@/lib/core/findings/rules/details"
import type { Severity } from "@/lib/kernel/severity"
import { slipHits } from "@/lib/session/proofreading/rules/slips"
import type { LetterContext } from "./rules/draft"
import { callsMeeting, plannedParts, scheduleMark, staleParts } from "./rules/draft"
import type { LetterFacts } from "./schema"
import { LETTER_PARTS, LETTER_TEXTS } from "./schema"

type Part = LetterContext & NowPart & { readonly letters: readonly LetterFacts[] }

const ofLetter = (severity: Severity, find: (letter: LetterFacts, part: Part) => readonly DetailHit[]) =>
  ({
    severity,
    area: "notice",
    mendedAt: "letters",
    find: (part: Part) =>
      part.letters.flatMap((letter) =>
        find(letter, part).map((hit) => ({
          ...hit,
          subject: letter.id,
          also: `${letter.id} ${hit.also}`,
          values: { ...hit.values, title: letter.title },
        })),
      ),
  }) as const

export const letterChecks = detailChecks<Part>("letters", ["plan", "event", "now", "letters"], {
  letter_behind_plan: ofLetter("blocksGate", (letter, part) => {
    // Of those that were sent, a later one that amends it has the last word.
    const amended = part.letters.some(
      (other) =>
        !callsMeeting(other.kind) &&
        (other.sentAt ?? 0) >= (letter.sentAt ?? Infinity) &&
        other.id > letter.id &&
        (!other.meetingId || other.meetingId === letter.meetingId),
    )
    if (amended) return []
    const sent = String(letter.sentAt !== null)
    const parts = staleParts(letter, part).map((what) => ({
      also: what === "requirements" ? "" : plannedParts(part, letter.meetingId)[what],
      values: { what, sent },
    }))
    if (parts.length > 0 || !letter.signed || !letter.schedule) return parts
    const also = scheduleMark(part, letter.meetingId)
    return also === letter.schedule ? [] : [{ also, values: { what: "schedule", sent } }]
  }),
  letter_differs: ofLetter("blocksGate", (letter, { plan, event }) => {
    if (letter.sentAt !== null) return []
    // What was taken from the plan has its own check, and a change rightly names the old.
    const planned: Partial<Record<string, string>> = letter.planned
    const pieces = LETTER_TEXTS.filter((part) => letter[part] !== planned[part]).map((part) => ({
      // A mend would take the signature away.
      field: letter.signed ? null : part,
      lead: `\n${part === "time" ? "时间：" : part === "place" ? "地点：" : ""}`,
      text: letter[part],
    }))
    const meeting = plan.meetings.find(({ id }) => id === letter.meetingId)
    return slipHits({ ...letter, kind: "notice", plan, event, meeting }, pieces, "letter")
  }),
  letter_late: ofLetter("blocksGate", ({ dueAt, sentAt, signed }, { now }) =>
    dueAt !== null && (sentAt ?? now) > dueAt
      ? [
          {
            severity: sentAt ? "warning" : undefined,
            values: { by: { day: dueAt }, state: sentAt ? "sent" : signed ? "signed" : "draft" },
          },
        ]
      : [],
  ),
  letter_annex_missing: ofLetter("warning", (letter) =>
    [...[letter.basis, ...LETTER_PARTS.map((part) => letter[part])].join().matchAll(/附件(\d?)|附后/g)].some(
      ([, number]) => Number(number || 1) > letter.annexes.length + letter.files,
    )
      ? [{}]
      : [],
  ),
})
