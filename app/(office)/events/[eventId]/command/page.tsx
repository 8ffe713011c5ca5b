import { notFound } from "next/navigation"
import { getTranslations } from "next-intl/server"
import { CommandBoard } from "@/components/command/command-board"
import { commandNews } from "@/lib/command/queries/board"
import { eventFor } from "@/lib/events/queries/access"
import { pick } from "@/lib/kernel/pick"
import { requireActor } from "@/lib/platform/auth"
import { clock } from "@/lib/platform/clock"
export async function generateMetadata() {
  return { title: (await getTranslations("command"))("title") }
}

export default async function CommandPage({ params }: { params: Promise<{ eventId: string }> }) {
  const actor = await requireActor()
  const { event } = (await eventFor(actor, (await params).eventId)) ?? notFound()
  return (
    <CommandBoard
      event={pick(event, ["id", "shortTitle", "zone"])}
      first={(await commandNews(actor, event.id, clock.now())) ?? notFound()}
    />
  )
}
