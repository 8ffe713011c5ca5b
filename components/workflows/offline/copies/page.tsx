import { useLocale, useTranslations } from "next-intl"
import { SelectField } from "@/components/ui/field"
import { optionsFor } from "@/components/ui/field-group"
import { Callout } from "@/components/ui/panel"
import { useRefusalWords } from "@/components/ui/refusal-words"
import { ThumbButton } from "@/components/ui/thumb-button"
import { labelOf } from "@/lib/day/materials/rules/words"
import type { CopyDeed, CopyDeskView } from "@/lib/day/materials/schema/desk"
import { listed } from "@/lib/kernel/listed"
import { OfflineFrame } from "../frame"
import { type Offline, useOffline } from "../use-offline"
import { CopyEntry } from "./entry"
import { CopyLists, isAwaited, undoOf } from "./lists"
import { type Desk, useDesk } from "./use-desk"

/** Milliseconds between two looks at what the other doors did. */
const EVERY = 4000

function Tally({ desk: { copies, direction } }: { desk: Desk }) {
  const t = useTranslations("materials")
  const left = copies.filter((copy) => isAwaited(copy, direction)).length
  const out = copies.filter((copy) => copy.out).length
  const all = direction === "out" ? out + left : out
  const finished = all === 0 ? t("copies.noneOut") : t(direction === "out" ? "desk.allOut" : "desk.allBack")
  return (
    <section className="rounded-lg border border-line bg-white px-3 py-2 text-center">
      <p className="m-0 text-[14px] text-ink-2">
        {direction === "out" ? t("desk.tally.out", { all, out }) : t("desk.tally.back", { out, back: out - left })}
      </p>
      <p
        className={
          left > 0 ? "m-0 font-bold text-[36px] text-seal leading-snug" : "m-0 py-2 font-bold text-[24px] text-pine"
        }
      >
        {left > 0 ? t("desk.left", { count: left }) : finished}
      </p>
      <div className="mb-1 h-1.5 overflow-hidden rounded-full bg-paper-3">
        <div className="h-full bg-pine" style={{ width: `${(100 * (all - left)) / Math.max(1, all)}%` }} />
      </div>
    </section>
  )
}

function LastEntry({ desk: { verdict, take } }: { desk: Desk }) {
  const t = useTranslations("materials")
  const reasonOf = useRefusalWords()
  if (!verdict) return null
  if ("refusal" in verdict) {
    const { refusal, doubted } = verdict
    const overrule = doubted && (
      <ThumbButton onClick={() => take({ ...doubted, sure: true })}>{t("desk.takeAnyway")}</ThumbButton>
    )
    return <Callout tone="seal" title={reasonOf(refusal)} action={overrule} />
  }
  const { deed, changed } = verdict
  const [first] = changed
  const values = {
    count: changed.length,
    number: first?.number ?? 0,
    name: (changed.length > 1 ? first?.group : first?.name) ?? "",
  }
  const mayUndo = first && (deed.kind === "out" || deed.kind === "back")
  const undo = mayUndo && <ThumbButton onClick={() => take(undoOf(deed, changed))}>{t("desk.undo")}</ThumbButton>
  return <Callout tone="pine" title={t(`desk.taken.${deed.kind}`, values)} action={undo} />
}

type Props = { offline: Offline<CopyDeskView, CopyDeed>; describe: (deed: CopyDeed) => string }

function CopyDesk({ view, ...frame }: Props & { view: CopyDeskView }) {
  const t = useTranslations("materials")
  const desk = useDesk(frame.offline, view)
  const title = [t(`desk.title.${desk.direction}`), desk.door].filter(Boolean).join(" · ")
  const last = view.copies.at(-1)?.number
  const lead = [labelOf(view), last && t("desk.range", { last })].filter(Boolean).join(" · ")
  return (
    <OfflineFrame {...frame} title={title} lead={lead} zone={view.zone}>
      {last ? (
        <>
          <div className="flex items-center gap-2">
            {(["out", "back"] as const).map((direction) => (
              <ThumbButton
                key={direction}
                aria-pressed={desk.direction === direction}
                onClick={() => desk.turn(direction)}
              >
                {t(`desk.title.${direction}`)}
              </ThumbButton>
            ))}
            {view.doors.length > 0 ? (
              <SelectField
                hideLabel
                label={t("desk.door")}
                value={desk.door}
                onChange={({ target }) => desk.setDoor(target.value)}
                className="flex-1"
              >
                <option value="">{t("desk.door")}</option>
                {optionsFor(view.doors, (door) => door)}
              </SelectField>
            ) : null}
          </div>
          <Tally desk={desk} />
          <div className="flex-1 space-y-3">
            <CopyLists desk={desk} zone={view.zone} />
          </div>
          <div className="sticky bottom-0 flex flex-col gap-2 border-line border-t bg-paper py-2">
            <LastEntry desk={desk} />
            <CopyEntry desk={desk} />
          </div>
        </>
      ) : (
        <p>{t("copies.unnumbered")}</p>
      )}
    </OfflineFrame>
  )
}

/** 材料清退: numbered copies go out and come back at a door. */
export function CopiesPage() {
  const t = useTranslations("materials")
  const locale = useLocale()
  const offline = useOffline<CopyDeskView, CopyDeed>(EVERY)
  const describe = ({ kind, numbers }: CopyDeed): string =>
    t(`desk.entry.${kind}`, { numbers: listed(numbers, locale) })
  if (offline.view) return <CopyDesk offline={offline} describe={describe} view={offline.view} />
  return (
    <OfflineFrame offline={offline} describe={describe} title={t("desk.open")}>
      {null}
    </OfflineFrame>
  )
}
