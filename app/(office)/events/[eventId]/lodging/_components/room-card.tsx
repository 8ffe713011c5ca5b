"use client"

import { useTranslations } from "next-intl"
import { classNames } from "@/components/ui/class-names"
import type { Plan, PlanGuest, PlanRoom } from "./use-plan"

/** `active`: who is chosen or dragged. `sought`: whether the search names a guest. */
export type Looking = {
  readonly active: PlanGuest | undefined
  readonly sought: (guest: PlanGuest) => boolean
  readonly choose: (guest: PlanGuest) => void
}

const SEX_LOOKS = { MALE: "border-l-blue", FEMALE: "border-l-seal", none: "border-l-ink-3" } as const

export function GuestChip({ guest, plan, looking }: { guest: PlanGuest; plan: Plan; looking: Looking }) {
  const t = useTranslations("lodging")
  const stay = guest.current ?? guest.asks
  const isActive = looking.active === guest
  const notes = [
    t("sex", { sex: guest.sex ?? "" }),
    guest.short || guest.groupName,
    t("plan.days", { from: Number(stay.arrivesOn.slice(8)), to: Number(stay.leavesOn.slice(8)) }),
    guest.asks.single ? t("fields.single") : "",
    guest.asks.stepFree && !guest.current ? t("fields.stepFree") : "",
    guest.pinned ? t("plan.pinned") : "",
  ]
  return (
    <button
      type="button"
      data-guest={guest.id}
      aria-pressed={isActive}
      title={plan.words.nights(stay)}
      onClick={() => looking.choose(guest)}
      className={classNames(
        "block w-full select-none rounded-sm border-0 border-l-4 border-solid px-2 py-0.5 text-left text-ink leading-snug",
        SEX_LOOKS[guest.sex ?? "none"],
        isActive ? "bg-blue-soft" : looking.sought(guest) ? "bg-amber-soft" : "bg-paper-2",
        plan.mayEdit && "cursor-grab",
      )}
    >
      <span className="break-words font-medium">{guest.name}</span>
      {guest.mark ? <span className="text-[12px] text-amber"> ▲ {t(`plan.marks.${guest.mark}`)}</span> : null}{" "}
      <span className="block text-[12px] text-ink-2">{notes.filter(Boolean).join(" · ")}</span>
    </button>
  )
}

const bringIntoView = (element: HTMLElement | null): void => void element?.scrollIntoView({ block: "center" })

type Props = { room: PlanRoom; plan: Plan; looking: Looking; isShown: boolean; onPlace: (room: PlanRoom) => void }

export function RoomCard({ room, plan, looking, isShown, onPlace }: Props) {
  const t = useTranslations("lodging")
  const active = plan.mayEdit && looking.active?.current?.roomId !== room.id ? looking.active : undefined
  const fits = active && !plan.whyNot(active, room)
  const notes = [
    t("plan.beds", { count: room.beds }),
    room.stepFree && t("fields.stepFree"),
    room.taken?.length && t("plan.shared"),
  ]
  return (
    <li
      data-room={room.id}
      aria-label={plan.nameOf(room.id)}
      ref={isShown ? bringIntoView : undefined}
      className={classNames(
        "flex min-h-20 min-w-0 flex-col gap-1 rounded-md border p-1.5",
        fits ? "border-pine bg-pine-soft" : isShown ? "border-amber bg-amber-soft" : "border-line bg-white",
      )}
    >
      <div className="flex min-h-6 items-center gap-1.5">
        <b className="break-all tabular-nums">{room.number}</b>
        <span className="min-w-0 flex-1 truncate text-[12px] text-ink-2">{notes.filter(Boolean).join(" · ")}</span>
        {active ? (
          <button
            type="button"
            tabIndex={-1}
            onClick={() => onPlace(room)}
            className={classNames(
              "h-6 whitespace-nowrap rounded-sm border-0 px-1.5 text-[12px]",
              fits ? "bg-pine text-white" : "bg-paper-3 text-ink-2",
            )}
          >
            {t(fits ? "plan.put" : "plan.whyNot")}
          </button>
        ) : null}
      </div>
      {plan.inRoom.get(room.id)?.map((guest) => (
        <GuestChip key={guest.id} guest={guest} plan={plan} looking={looking} />
      ))}
    </li>
  )
}
