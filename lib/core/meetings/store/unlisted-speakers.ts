import { z } from "zod"
import type { AnswerLine, Responder } from "@/lib/core/contracts/change"
import { wordsOf } from "@/lib/core/contracts/words"
import { listed } from "@/lib/kernel/listed"
import { accept } from "@/lib/kernel/outcome"
import { looksLikePerson } from "../rules/person-name"
import type { ScopeRoster } from "../rules/scope"
import { parseScope } from "../rules/scope"
import type { MeetingPlan } from "../schema"

const say = wordsOf("meetings")

type Billed = Pick<MeetingPlan, "id" | "title" | "chairText"> & { readonly agenda: readonly { speaker: string }[] }

/** A line for each of these meetings with chairs or speakers who are only text, and whom no notice therefore reaches. */
export function unlistedSpeakerLines(meetings: readonly Billed[], people: ScopeRoster["participants"]): AnswerLine[] {
  const roster = { groups: [], participants: people }
  return meetings.flatMap(({ id, title, chairText, agenda }): AnswerLine[] => {
    const texts = [chairText, ...agenda.map(({ speaker }) => speaker)]
    const names = [...new Set(texts.flatMap((text) => parseScope(text, roster, "CHAIR").unknown))].filter(
      looksLikePerson,
    )
    if (names.length === 0) return []
    const words = say((t, locale) => t("onChange.unlisted", { title, names: listed(names, locale) }))
    return [{ key: `unlisted ${id}`, words, tone: "warning" }]
  })
}

const keptLines = z.array(
  z.object({ key: z.string(), words: z.record(z.string(), z.string()), tone: z.literal("warning") }),
)

/** Names them when their meeting moves, and again when that is undone. */
export const unlistedSpeakers: Responder = {
  title: () => say((t) => t("onChange.title")),
  async answer({ moved, after }) {
    const lines = unlistedSpeakerLines(moved, after.participants)
    return { lines, apply: async () => accept(lines) }
  },
  undo: async (_, kept) => accept({ lines: keptLines.parse(kept) }),
}
