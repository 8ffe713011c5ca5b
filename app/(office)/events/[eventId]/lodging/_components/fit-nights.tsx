import { getTranslations } from "next-intl/server"
import { ActionButton } from "@/components/ui/action-form"
import { Callout } from "@/components/ui/panel"
import { fittingOf, type Misfits } from "@/lib/logistics/lodging/rules/misfits"
import { MISFIT_KINDS } from "@/lib/logistics/lodging/schema"
import { fitNightsAction } from "../actions"

/** Offers to fit the guests' nights to the event's days. */
export async function FitNights({ eventId, misfits }: { eventId: string; misfits: Misfits }) {
  const t = await getTranslations("lodging")
  return MISFIT_KINDS.filter((kind) => misfits[kind].length > 0).map((kind) => {
    const { seen, ...counts } = fittingOf(misfits[kind])
    const input = { eventId, kind, seen }
    return (
      <div key={kind} className="mb-4">
        <Callout
          tone={kind === "missing" ? "seal" : "amber"}
          title={t(`fit.${kind}.title`, counts)}
          action={
            <ActionButton label={t(`fit.${kind}.do`)} done={t("fit.done")} action={fitNightsAction} input={input} />
          }
        />
      </div>
    )
  })
}
