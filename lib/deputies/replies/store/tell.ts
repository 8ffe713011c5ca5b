import { readItems } from "@/lib/deputies/suggestions/queries/items"
import { tellSigners } from "@/lib/deputies/suggestions/store/tell"
import { wordsFor } from "@/lib/platform/messages"
import type { OpenHandling } from "./open"

type News = "replied" | "corrected" | "removed" | "reported" | "hard" | "moved" | "key"

/** Puts one sentence about a part into the outbox: for every signer, unless `to` names others. `unit` is the one that it names. */
export async function tellAbout(
  open: OpenHandling,
  news: News,
  {
    to = open.handling.item.signers,
    unit = open.handling.unitName,
  }: { to?: readonly { personId: string | null }[]; unit?: string } = {},
): Promise<void> {
  const { item, dueOn } = open.handling
  for (const whole of await readItems(open.tx, { id: item.id }))
    await tellSigners(open, whole, to, ({ locale }) =>
      wordsFor(locale, "replies")("mail", { news, unit, day: dueOn, name: item.signers[0]?.name ?? "" }),
    )
}
