import { getTranslations } from "next-intl/server"
import type { ReactNode } from "react"
import { Link } from "@/components/ui/link"
import { mayRunEvent } from "@/lib/core/events/policy"
import { eventFor } from "@/lib/core/events/queries/access"
import type { Actor } from "@/lib/kernel/actor"
import { numbersIn } from "@/lib/workflows/by-hand/rules/texts"
import type { Matter } from "@/lib/workflows/by-hand/schema"

type Props = { actor: Actor; matter: Matter; text: string }

/** Leads to the event's contact if the group's text has no number. A stored message would keep its signature, so it has no link. */
export async function AddPhoneLink({ actor, matter, text }: Props): Promise<ReactNode> {
  const [line] = matter.open
  if (!line?.news || /\d{3}/.test(line.words.signature.join()) || numbersIn(text).length > 0) return null
  const access = await eventFor(actor, matter.eventId)
  if (!access || !mayRunEvent(actor, access.membership)) return null
  const t = await getTranslations("byHand")
  return (
    <Link href={`/events/${matter.eventId}/settings?topic=customs`} className="mt-3 inline-block text-blue text-sm">
      {t("addPhone")}
    </Link>
  )
}
