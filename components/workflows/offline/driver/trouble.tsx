import { useTranslations } from "next-intl"
import { useState } from "react"
import { TextField } from "@/components/ui/field"
import { Callout } from "@/components/ui/panel"
import { ThumbButton } from "@/components/ui/thumb-button"
import type { OpenReport } from "@/lib/cars/car-accounts/schema/driver"
import { useDraft } from "../use-draft"
import { CARD, type Phone } from "./trip-cards"

const LATE_MINUTES = [10, 20, 30, 60, 90]

type Props = { tripId: string; phone: Phone; isUnsent: boolean; isOnline: boolean }

/** Tells the dispatcher of a breakdown, an illness or a delay. `isUnsent`: such a report is still on the phone. */
export function TroubleReport({ tripId, phone, isUnsent, isOnline }: Props) {
  const t = useTranslations("carAccounts")
  const [note, setNote] = useDraft(`trouble ${tripId}`)
  const [phase, setPhase] = useState<"closed" | "open" | "reported">(note === "" ? "closed" : "open")
  const report = (kind: OpenReport["kind"], minutes?: number): void => {
    phone.record({ kind, tripId, note: note.trim(), minutes })
    setNote("")
    setPhase("reported")
  }
  return (
    <div className="flex flex-col gap-2">
      {isUnsent && isOnline ? (
        <p role="status" className="m-0 text-ink-2">
          {t("phone.reportSending")}
        </p>
      ) : isUnsent ? (
        <Callout tone="amber" title={t("phone.reportUnsent")} />
      ) : phase === "reported" ? (
        <Callout tone="pine" title={t("phone.reported")} />
      ) : null}
      <ThumbButton aria-expanded={phase === "open"} onClick={() => setPhase(phase === "open" ? "closed" : "open")}>
        {t("phone.trouble")}
      </ThumbButton>
      {phase === "open" ? (
        <div className={`${CARD} grid grid-cols-2 gap-2`}>
          <TextField
            className="col-span-2"
            maxLength={200}
            label={t("phone.troubleNote")}
            value={note}
            onChange={({ target }) => setNote(target.value)}
          />
          <ThumbButton onClick={() => report("breakdown")}>{t("phone.breakdown")}</ThumbButton>
          <ThumbButton onClick={() => report("ill")}>{t("phone.ill")}</ThumbButton>
          {LATE_MINUTES.map((minutes) => (
            <ThumbButton key={minutes} onClick={() => report("delay", minutes)}>
              {t("phone.lateBy", { minutes })}
            </ThumbButton>
          ))}
          <ThumbButton onClick={() => report("delay")}>{t("phone.lateUnknown")}</ThumbButton>
        </div>
      ) : null}
    </div>
  )
}
