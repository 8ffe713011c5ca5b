import { useTranslations } from "next-intl"
import { useCallback } from "react"
import { classNames } from "@/components/ui/class-names"
import { firstSeatShown } from "@/lib/day/attendance/rules/door"
import { WHEREABOUTS, type Whereabouts } from "@/lib/day/attendance/rules/tally"
import { standingText } from "@/lib/day/attendance/rules/words"
import type { DoorDesk } from "./use-door"

/** Pixels of one seat: large enough for a name and a finger. */
const UNIT = 52
const LOOKS: Record<Whereabouts, string> = {
  inside: "border-pine bg-pine text-white",
  out: "border-pine border-dashed bg-pine-soft text-ink",
  excused: "border-amber bg-amber-soft text-amber line-through",
  missing: "border-seal bg-white text-ink",
}

/** The seat plan as seen from the hall; a tap on a seat is a scan of whoever has it. */
export function BySeat({ desk }: { desk: DoorDesk }) {
  const t = useTranslations("checkIn")
  const common = useTranslations("register")
  const { hall } = desk.roll
  const { x = 0, y = 0 } = firstSeatShown(desk.roll) ?? {}
  const centre = useCallback(
    (box: HTMLElement | null) => box?.scrollTo(x * UNIT - box.clientWidth / 2, (y - 0.7) * UNIT),
    [x, y],
  )
  if (!hall) return <p className="m-0 text-ink-2">{t("noSeats")}</p>
  const { stage } = hall
  return (
    <div ref={centre} className="h-[40vh] overflow-auto rounded-lg border border-line bg-white md:h-[64vh]">
      <div className="relative mx-auto" style={{ width: hall.width * UNIT, height: hall.height * UNIT }}>
        {stage ? (
          <div
            className="absolute rounded-lg bg-seal-soft text-center"
            style={{
              left: stage.x * UNIT,
              top: stage.y * UNIT,
              width: stage.width * UNIT,
              height: stage.height * UNIT,
            }}
          >
            {stage.name}
          </div>
        ) : null}
        {desk.lines.map((line) => {
          const { id, name, seat } = line.person
          if (!seat) return null
          return (
            <button
              key={id}
              type="button"
              onClick={() => desk.meet(line, "seat")}
              className={classNames(
                "absolute overflow-hidden rounded-md border text-[12px] leading-tight",
                LOOKS[WHEREABOUTS[line.standing]],
              )}
              style={{ left: (seat.x - 0.5) * UNIT, top: (seat.y - 0.5) * UNIT, width: UNIT - 3, height: UNIT - 3 }}
            >
              <span className="block text-[10px]">
                {seat.row}-{seat.label}
              </span>
              {name} <span className="sr-only">{standingText(line, common)}</span>
            </button>
          )
        })}
      </div>
    </div>
  )
}
