import type { CopyLine, PersonalCopy } from "@/lib/core/contracts/personal-copy"
import { participantsOf } from "@/lib/core/people/queries/participants"
import { displayNames } from "@/lib/core/people/rules/display-names"
import { db } from "@/lib/platform/db"
import { wordsFor } from "@/lib/platform/messages"
import { electionSetup } from "../schema/election"

export const personalCopy: PersonalCopy = {
  /** Where they stand for election or count the votes. Ballots name people as the list shows them; drafts are left out. */
  Election: async ({ participations, t, locale, joined }) => {
    const votes = wordsFor(locale, "votes")
    const lines: CopyLine[] = []
    for (const { id, eventId } of participations) {
      const elections = await db().election.findMany({
        where: { eventId, state: { not: "draft" } },
        orderBy: { id: "asc" },
      })
      const name = elections.length > 0 ? (displayNames(await participantsOf(eventId)).get(id) ?? "") : ""
      for (const { title, setup } of elections) {
        const { posts, ...teams } = electionSetup.parse(setup)
        for (const post of posts)
          if (post.candidates.includes(name))
            lines.push([t("sections.elections"), t("roles.candidate"), joined(title, post.id)])
        for (const team of ["tellers", "chiefTellers", "counters"] as const)
          if (teams[team].includes(name)) lines.push([t("sections.elections"), votes(team), title])
      }
    }
    return lines
  },
}
