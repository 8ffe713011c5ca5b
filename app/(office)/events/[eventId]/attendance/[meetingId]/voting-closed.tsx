import { notFound } from "next/navigation"
import { getTranslations } from "next-intl/server"
import { EmptyState } from "@/components/ui/panel"
import { mayReadPresence } from "@/lib/core/presence/policy"
import { rollFor } from "@/lib/day/attendance/queries/book"
import type { MeetingInEvent } from "@/lib/day/attendance/schema/inputs"
import type { UserActor } from "@/lib/kernel/actor"
import { clock } from "@/lib/platform/clock"
import { RegisterHead } from "../heads"

type Props = { actor: UserActor; target: MeetingInEvent; here: "votes" | "elections" | "polls" }

/** Tells a clerk of the event why votes and elections are closed to them. For everybody else the page does not exist. */
export async function VotingClosed({ actor, target, here }: Props) {
  const access = (mayReadPresence(actor) ? await rollFor(actor, target, clock.now()) : null) ?? notFound()
  const t = await getTranslations("votes")
  return (
    <>
      <RegisterHead actor={actor} access={access} here={here} />
      <EmptyState title={t("notForYou")}>{t("notForYouBody")}</EmptyState>
    </>
  )
}
