import { notFound } from "next/navigation"
import { getTranslations } from "next-intl/server"
import { z } from "zod"
import { KeepFresh } from "@/components/ui/keep-fresh"
import { pricesOf } from "@/lib/cars/car-accounts/queries/prices"
import { openReports } from "@/lib/cars/car-accounts/queries/reports"
import { boardFor } from "@/lib/cars/cars/queries/board"
import { calendarDay } from "@/lib/core/events/schema"
import { fromMinutes } from "@/lib/kernel/interval"
import { requireActor } from "@/lib/platform/auth"
import { clock } from "@/lib/platform/clock"
import { currentLocale } from "@/lib/platform/i18n"
import { StepButtons } from "../history/step-buttons"
import { DispatchBoard } from "./_board/board"
import type { SearchParams } from "./_components/account-parts"
import { AllowancePanel } from "./_components/allowance-panel"
import { CallsPanel } from "./_components/calls-panel"

export async function generateMetadata() {
  return { title: (await getTranslations("cars"))("title") }
}

const askedDay = calendarDay.refine((day) => /^2[01]/.test(day)).catch("")
/** The minute of a change, whose people are to be called. */
const changedAt = z.coerce.number().int().min(0).max(1e9).catch(0).transform(fromMinutes)

export default async function CarsPage({ searchParams }: { searchParams: SearchParams }) {
  const actor = await requireActor()
  const asked = await searchParams
  const now = clock.now()
  const board = (await boardFor(actor, askedDay.parse(asked.day), now, await currentLocale())) ?? notFound()
  const reports = board.mayDispatch ? await openReports(now) : []
  return (
    <>
      <KeepFresh seconds={30} />
      <DispatchBoard
        key={board.day}
        board={board}
        reports={reports}
        report={reports.find(({ nonce, day }) => nonce === asked.report && day === board.day) ?? null}
        calls={
          board.mayDispatch && asked.calls ? (
            <CallsPanel
              actor={actor}
              now={now}
              since={changedAt.parse(asked.calls)}
              firstIds={String(asked.first ?? "").split(",")}
            />
          ) : null
        }
        steps={<StepButtons area="cars" />}
        prices={board.mayDispatch ? await pricesOf() : []}
      >
        <AllowancePanel actor={actor} />
      </DispatchBoard>
    </>
  )
}
