import { notFound } from "next/navigation"
import { getTranslations } from "next-intl/server"
import { KeepFresh } from "@/components/ui/keep-fresh"
import { pricesOf } from "@/lib/cars/car-accounts/queries/prices"
import { boardFor } from "@/lib/cars/cars/queries/board"
import { calendarDay } from "@/lib/core/events/schema"
import { requireActor } from "@/lib/platform/auth"
import { clock } from "@/lib/platform/clock"
import { currentLocale } from "@/lib/platform/i18n"
import { StepButtons } from "../history/step-buttons"
import { DispatchBoard } from "./_board/board"
import { AllowancePanel } from "./_components/allowance-panel"

export async function generateMetadata() {
  return { title: (await getTranslations("cars"))("title") }
}

const askedDay = calendarDay.refine((day) => /^2[01]/.test(day)).catch("")

export default async function CarsPage({ searchParams }: { searchParams: Promise<{ day?: string | string[] }> }) {
  const actor = await requireActor()
  const board =
    (await boardFor(actor, askedDay.parse((await searchParams).day), clock.now(), await currentLocale())) ?? notFound()
  return (
    <>
      <KeepFresh seconds={30} />
      <DispatchBoard
        key={board.day}
        board={board}
        steps={<StepButtons area="cars" />}
        prices={board.mayDispatch ? await pricesOf() : []}
      >
        <AllowancePanel actor={actor} />
      </DispatchBoard>
    </>
  )
}
