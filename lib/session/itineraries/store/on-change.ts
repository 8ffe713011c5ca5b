import { z } from "zod"
import type { OnChange, Responder } from "@/lib/core/contracts/change"
import { wordsOf } from "@/lib/core/contracts/words"
import { eventTraits } from "@/lib/core/events/rules/assembly"
import type { EventHead } from "@/lib/core/events/schema"
import { loadLinkAddress } from "@/lib/core/office/queries/link-address"
import { accept } from "@/lib/kernel/outcome"

const say = wordsOf("itineraries")

/** Personal pages and calendars follow the published version by themselves. This says how. */
const calendars: Responder = {
  title: () => say((t) => t("onChange.title")),
  async answer({ what, absence, subject: { name }, meetings: { length: count } }, tx) {
    if ((await loadLinkAddress(tx)) === null) return { lines: [] }
    const key = absence ? "away" : what === "joins" ? what : "moved"
    return { lines: count > 0 ? [{ key, words: say((t) => t(`onChange.${key}`, { name, count })) }] : [] }
  },
}

/** At other events a group is the organiser's own way to sort the list, and no news to its members. */
const toldOfGroup = (event: EventHead, id: string, group: string, was?: string) =>
  !eventTraits(event).followsCongressRules
    ? []
    : [
        {
          id,
          about: "delegation",
          was,
          is: group,
          words: say((t) => t("onChange.delegation.told", { group: group || "none" })),
        },
      ]

/** A person's page names their delegation. This tells them of another, and keeps the name of the old one. */
const delegation: Responder = {
  title: () => say((t) => t("onChange.delegation.title")),
  async answer({ event, subject: { id, name }, before, after }) {
    const [was, is] = [before, after].map(({ participants }) => participants.find((person) => person.id === id))
    if (!was || !is) return { lines: [] }
    const values = {
      name,
      from: was.groupName || "none",
      to: is.groupName || "none",
      duty: was.duty === is.duty ? "none" : was.duty,
    }
    return {
      lines: [{ key: "delegation", words: say((t) => t("onChange.delegation.line", values)) }],
      told: toldOfGroup(event, id, is.groupName, was.groupName),
      apply: async () => accept(was.groupName),
    }
  },
  async undo({ event, subject: { id, name } }, kept) {
    const words = say((t) => t("onChange.delegation.back", { name }))
    return accept({ lines: [{ key: "delegation", words }], told: toldOfGroup(event, id, z.string().parse(kept)) })
  },
}

export const onChange = { calendars, delegation } satisfies OnChange
