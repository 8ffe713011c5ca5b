import { getTranslations } from "next-intl/server"
import type { ReactNode } from "react"
import { LinkButton } from "@/components/ui/button"
import { Panel } from "@/components/ui/panel"
import { isInChina } from "@/lib/kernel/office-profile"
import { requireActor } from "@/lib/platform/auth"
import { loadNoticeRounds, loadUnitPlaces, type UnitPlaceRow } from "@/lib/workflows/placeholders/queries"
import { CopyUnitNotice } from "./copy-unit-notice"
import { NameField } from "./name-field"

/** The units that still owe a name, and those that have given one. Nothing where no unit holds a place. */
export async function AwaitedNames({
  eventId,
  className,
}: {
  eventId: string
  className?: string
}): Promise<ReactNode> {
  const actor = await requireActor()
  const places = await loadUnitPlaces(actor, eventId)
  if (!places?.length) return null
  const [t, documents] = await Promise.all([getTranslations("placeholders"), getTranslations("documents")])
  const waiting = places.filter(({ name }) => name === "")
  const named = places.filter(({ name }) => name !== "")
  const rounds = await loadNoticeRounds(
    actor,
    eventId,
    waiting.map(({ id }) => id),
  )
  const chain = rounds && isInChina() && (
    <LinkButton size="sm" href={`/events/${eventId}/notices/chain`}>
      {(await getTranslations("unitReceipts"))("chain.title")}
    </LinkButton>
  )
  const list = (rows: readonly UnitPlaceRow[]): ReactNode => (
    <ul className="m-0 max-h-[70vh] list-none divide-y divide-line-2 overflow-y-auto p-0">
      {rows.map(({ id, unit, name, post, seat }) => (
        <li key={id} className="relative flex flex-wrap items-center gap-x-3 gap-y-1 px-4 py-2">
          <div className="min-w-0 flex-1 basis-40 break-words">
            <b>{unit}</b>
            <div className="text-ink-2 text-sm">
              {[name, post, seat && documents(seat.section === "" ? "seat" : "seatIn", seat)]
                .filter(Boolean)
                .join(" · ")}
            </div>
          </div>
          {rounds?.has(id) ? <CopyUnitNotice round={rounds.get(id) ?? ""} participationId={id} unit={unit} /> : null}
          <NameField eventId={eventId} participationId={id} unit={unit} replaces={name} />
          {name ? (
            <a href={`/events/${eventId}/change?what=details&who=${id}`} className="text-blue text-sm underline">
              {t("correct")}
            </a>
          ) : null}
        </li>
      ))}
    </ul>
  )
  return (
    <Panel className={className} actions={chain} title={t("title")} aside={t("waiting", { count: waiting.length })}>
      {list(waiting)}
      {named.length > 0 ? (
        <details className="border-line-2 border-t">
          <summary className="min-h-11 px-4 py-2.5 text-blue">{t("named", { count: named.length })}</summary>
          <p className="m-0 px-4 text-ink-2 text-sm">
            {t("replaceHint")}{" "}
            <a href={`/events/${eventId}/history`} className="text-blue underline">
              {t("history")}
            </a>
          </p>
          {list(named)}
        </details>
      ) : null}
    </Panel>
  )
}
