import { z } from "zod"
import type { OnChange, Responder } from "@/lib/core/contracts/change"
import { wordsOf } from "@/lib/core/contracts/words"
import { accept } from "@/lib/kernel/outcome"

const say = wordsOf("itineraries")

/** Personal pages and calendars follow the published version by themselves. This says how. */
const calendars: Responder = {
  title: () => say((t) => t("onChange.title")),
  async answer({ what, absence, subject: { name }, meetings: { length: count } }) {
    const key = absence ? "away" : what === "joins" ? what : "moved"
    return { lines: count > 0 ? [{ key, words: say((t) => t(`onChange.${key}`, { name, count })) }] : [] }
  },
}

const toldOfGroup = (id: string, group: string, was?: string) => [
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
  async answer({ subject: { id, name }, before, after }) {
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
      told: toldOfGroup(id, is.groupName, was.groupName),
      apply: async () => accept(was.groupName),
    }
  },
  async undo({ subject: { id, name } }, kept) {
    const words = say((t) => t("onChange.delegation.back", { name }))
    return accept({ lines: [{ key: "delegation", words }], told: toldOfGroup(id, z.string().parse(kept)) })
  },
}

export const onChange = { calendars, delegation } satisfies OnChange
