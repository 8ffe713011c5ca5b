"use client"

import { useTranslations } from "next-intl"
import type { Choosing } from "@/components/core/import-wizard/types"
import { Callout, Panel } from "@/components/ui/panel"
import type { ProgrammeAside as Aside } from "@/lib/core/meetings/store/import-programme"
import { messageWith } from "@/lib/kernel/sentence"
import { RoomLine } from "./room-line"

const SHOWN = 50

/** What a programme or calendar says besides its rows: faults, what was read otherwise, rooms the house does not have. */
export function ProgrammeAside({ programme, choosing }: { programme: Aside; choosing: Choosing }) {
  const t = useTranslations("exchange")
  const { faults, left, notes, rooms, venues, known, format, title } = programme
  return (
    <>
      <p className="m-0 text-[14px] text-ink-2">{t("read", { format: t(`formats.${format}`), title: title || "—" })}</p>
      {faults.length > 0 ? (
        <Callout tone="seal" title={t("faultsTitle", { count: faults.length })}>
          <ul className="m-0 list-none p-0">
            {faults.slice(0, SHOWN).map(({ line, code, data }) => (
              <li key={`${line} ${code} ${JSON.stringify(data)}`}>
                {t("atLine", { line, words: messageWith(t, `faults.${code}`, data) })}
              </li>
            ))}
          </ul>
        </Callout>
      ) : null}
      {left.length > 0 ? <LeftOut left={left} /> : null}
      {notes.length > 0 ? (
        <Callout tone="amber" title={t("notesTitle", { count: notes.length })}>
          <ul className="m-0 list-none p-0">
            {notes.slice(0, SHOWN).map(({ code, ...values }) => (
              <li key={`${code} ${JSON.stringify(values)}`}>{messageWith(t, `notes.${code}`, values)}</li>
            ))}
          </ul>
        </Callout>
      ) : null}
      {rooms.length > 0 ? (
        <Panel title={t("rooms.title", { count: rooms.length })} aside={t("rooms.lead")}>
          {rooms.map((room) => (
            <RoomLine key={room.key} room={room} venues={venues} known={known} choosing={choosing} />
          ))}
        </Panel>
      ) : null}
    </>
  )
}

/** What could not be read, with its reason; all of it as a file. */
function LeftOut({ left }: { left: Aside["left"] }) {
  const t = useTranslations("exchange")
  const lines = left.map(({ line, code, data }) =>
    t("leftOut", { line, words: messageWith(t, `faults.${code}`, data) }),
  )
  const more = lines.length - SHOWN
  return (
    <Callout tone="amber" title={t("leftTitle", { count: lines.length })}>
      <ul className="m-0 list-none p-0">
        {lines.slice(0, SHOWN).map((words) => (
          <li key={words}>{words}</li>
        ))}
      </ul>
      {more > 0 ? <p className="m-0">{t("leftMore", { count: more })}</p> : null}
      <a
        className="underline"
        download={`${t("leftFile")}.txt`}
        href={`data:text/plain;charset=utf-8,%EF%BB%BF${encodeURIComponent(lines.join("\r\n"))}`}
      >
        {t("leftList")}
      </a>
    </Callout>
  )
}
