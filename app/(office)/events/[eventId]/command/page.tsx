import { notFound } from "next/navigation"
import { getTranslations } from "next-intl/server"
import { eventFor } from "@/lib/core/events/queries/access"
import { pick } from "@/lib/kernel/pick"
import { requireActor } from "@/lib/platform/auth"
import { clock } from "@/lib/platform/clock"
import { commandNews } from "@/lib/workflows/command-board/queries/board"
import { CommandBoard } from "./_components/command-board"
export async function generateMetadata() {
  return { title: (await getTranslations("commandBoard"))("title") }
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
