import { notFound } from "next/navigation"
import { getTranslations } from "next-intl/server"
import type { ReactElement } from "react"
import { StepButtons } from "@/app/(office)/history/step-buttons"
import { paperAddress } from "@/components/session/documents/paper-address"
import { ActionButton } from "@/components/ui/action-form"
import { LinkButton } from "@/components/ui/button"
import { FileLink } from "@/components/ui/file-link"
import { PageHead } from "@/components/ui/page-head"
import { Callout } from "@/components/ui/panel"
import { listed } from "@/lib/kernel/listed"
import { requireActor } from "@/lib/platform/auth"
import { clock } from "@/lib/platform/clock"
import { currentLocale } from "@/lib/platform/i18n"
import { rotaFor } from "@/lib/session/shifts/queries/page"
import { loadUntoldOwners } from "@/lib/workflows/by-hand/queries/list"
import { OpenProblems } from "../tasks/open-problems"
import { RotaBoard } from "./_components/rota-board"
import { ShiftDialog } from "./_components/shift-form"
import { sendRotaAction } from "./actions"

export async function generateMetadata(): Promise<{ title: string }> {
  return { title: (await getTranslations("shifts"))("title") }
}

export default async function ShiftsPage({ params }: { params: Promise<{ eventId: string }> }): Promise<ReactElement> {
  const actor = await requireActor()
  const { eventId } = await params
  const { event: _, ...page } = (await rotaFor(actor, eventId, clock.now())) ?? notFound()
  const t = await getTranslations("shifts")
  const { mayPlan, isSent, facts } = page
  const shifts = facts.shifts.filter(({ cancelled }) => !cancelled)
  const holders = shifts.flatMap((shift) => shift.holders)
  const untold = mayPlan && isSent ? await loadUntoldOwners(actor, clock.now(), eventId, "shifts") : []
  return (
    <>
      <PageHead
        title={t("title")}
        lead={t("lead", {
          shifts: shifts.length,
          places: shifts.reduce((sum, { needed }) => sum + needed, 0),
          filled: holders.length,
          confirmed: holders.filter(({ confirmed }) => confirmed).length,
          isSent: String(isSent),
        })}
        actions={
          <>
            {mayPlan ? <StepButtons area="shifts" eventId={eventId} /> : null}
            {shifts.length > 0 ? (
              <FileLink href={paperAddress(eventId, "shifts", { paper: "rota" })}>{t("print.rota")}</FileLink>
            ) : null}
            {holders.length > 0 ? (
              <FileLink href={paperAddress(eventId, "shifts", { paper: "people" })}>{t("print.people")}</FileLink>
            ) : null}
            {mayPlan ? <ShiftDialog page={page} /> : null}
          </>
        }
      />
      <div className="flex flex-col gap-3">
        <OpenProblems eventId={eventId} of="shifts" />
        {mayPlan && !isSent && shifts.length > 0 && page.people.length > 0 ? (
          <Callout
            tone="amber"
            title={t("send.title")}
            action={
              <ActionButton
                label={t("send.button")}
                action={sendRotaAction}
                input={{ eventId }}
                done={t("send.done")}
              />
            }
          >
            {t("send.body")}
          </Callout>
        ) : null}
        {untold.length > 0 ? (
          <Callout
            tone="amber"
            title={t("byHand.title", {
              names: listed([...new Set(untold.map(({ name }) => name))], await currentLocale()),
            })}
            action={<LinkButton href="/today/untold">{t("byHand.button")}</LinkButton>}
          >
            {t("byHand.body")}
          </Callout>
        ) : null}
        <RotaBoard page={page} />
      </div>
    </>
  )
}
