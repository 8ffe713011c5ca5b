import { useTranslations } from "next-intl"
import { type FormEvent, useState } from "react"
import { TextField } from "@/components/ui/field"
import { Callout } from "@/components/ui/panel"
import { useRefusalWords } from "@/components/ui/refusal-words"
import { ThumbButton } from "@/components/ui/thumb-button"
import { MOST_PRICE_FEN } from "@/lib/cars/car-accounts/rules/price"
import { doubtsAbout, impossibleReadings, odometerOf } from "@/lib/cars/car-accounts/rules/readings"
import type { DriverDeed, DriverTrip } from "@/lib/cars/car-accounts/schema/driver"
import { fenOf } from "@/lib/kernel/money"
import type { Refusal } from "@/lib/kernel/outcome"

type Step = "out" | "in" | "correct"
type Props = { trip: DriverTrip; step: Step; onDeed: (deed: DriverDeed) => void }

/** The deed that a form says, and what is odd about it; or why it says none. */
function readForm(
  trip: DriverTrip,
  step: Step,
  form: FormData,
): { deed: DriverDeed; doubts: Refusal[] } | { error: Refusal } {
  const typed = (name: string): string => String(form.get(name) ?? "").trim()
  const outKm = form.has("outKm") ? odometerOf(typed("outKm")) : trip.outKm
  const inKm = form.has("inKm") ? odometerOf(typed("inKm")) : null
  const extraFen = typed("extraFen") === "" ? 0 : fenOf(typed("extraFen"))
  if (outKm === null) return { error: { code: "reading_unreadable", input: "outKm" } }
  if (inKm === null && form.has("inKm")) return { error: { code: "reading_unreadable", input: "inKm" } }
  if (extraFen === null || extraFen < 0 || extraFen > MOST_PRICE_FEN)
    return { error: { code: "tolls_unreadable", input: "extraFen" } }
  const error = impossibleReadings({ outKm, inKm })
  if (error) return { error }
  const tripId = trip.id
  const doubts = doubtsAbout({ ...trip, outKm, inKm }).filter(({ input }) => form.has(String(input)))
  if (step !== "correct")
    return {
      doubts,
      deed: inKm === null ? { kind: "out", tripId, km: outKm } : { kind: "in", tripId, km: inKm, extraFen },
    }
  if (form.has("reason") && typed("reason") === "") return { error: { code: "correction_reason", input: "reason" } }
  if (outKm === trip.outKm && inKm === trip.inKm && extraFen === trip.extraFen)
    return { error: { code: "correction_empty", input: "outKm" } }
  return { doubts, deed: { kind: "correct", tripId, outKm, inKm, extraFen, reason: typed("reason") } }
}

/** Asks for the odometer. An odd reading is named first, and recorded only with a second, different button. */
export function ReadingForm({ trip, step, onDeed }: Props) {
  const t = useTranslations("carAccounts")
  const words = useRefusalWords()
  const [read, setRead] = useState<ReturnType<typeof readForm> | null>(null)
  const send = (event: FormEvent<HTMLFormElement>): void => {
    event.preventDefault()
    const result = readForm(trip, step, new FormData(event.currentTarget))
    if ("deed" in result && result.doubts.length === 0) onDeed(result.deed)
    else setRead(result)
  }
  const field = (name: string) => ({
    name,
    autoComplete: "off",
    error: read && "error" in read && read.error.input === name ? words(read.error) : undefined,
  })
  const reading = { inputMode: "numeric", maxLength: 20, style: { fontSize: 22 } } as const
  const isBack = step === "in" || (step === "correct" && trip.state === "DONE")
  const outLabel = trip.lastKm === null ? t("columns.outKm") : t("phone.outKm", { km: trip.lastKm })
  const inLabel = step === "in" ? t("phone.inKm", { km: trip.outKm ?? 0 }) : t("columns.inKm")
  return (
    <form onSubmit={send} onInput={() => setRead(null)} className="flex flex-col gap-2">
      {step === "in" ? null : (
        <TextField {...reading} {...field("outKm")} label={outLabel} defaultValue={trip.outKm ?? trip.lastKm ?? ""} />
      )}
      {isBack ? (
        <>
          <TextField {...reading} {...field("inKm")} label={inLabel} defaultValue={trip.inKm ?? ""} />
          <TextField
            {...field("extraFen")}
            inputMode="decimal"
            maxLength={20}
            label={t("columns.extra")}
            defaultValue={trip.extraFen / 100 || ""}
          />
        </>
      ) : null}
      {step === "correct" && isBack ? (
        <TextField
          {...field("reason")}
          maxLength={200}
          label={t("register.reason")}
          defaultValue={t("phone.mistyped")}
        />
      ) : null}
      <ThumbButton strong type="submit" className="py-3 text-[17px]">
        {t(step === "correct" ? "register.saveCorrection" : `phone.${step}`)}
      </ThumbButton>
      {read && "deed" in read ? (
        <Callout
          tone="amber"
          title={read.doubts.map(words).join(" ")}
          action={<ThumbButton onClick={() => onDeed(read.deed)}>{t("phone.anyway")}</ThumbButton>}
        />
      ) : null}
    </form>
  )
}
