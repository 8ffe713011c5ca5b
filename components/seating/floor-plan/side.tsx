"use client"

import { GripVertical } from "lucide-react"
import { useLocale, useTranslations } from "next-intl"
import type { ReactElement } from "react"
import { useSeatingWords } from "@/components/seating/seat-editor/use-words"
import { classNames } from "@/components/ui/class-names"
import { TextField } from "@/components/ui/field"
import { Panel } from "@/components/ui/panel"
import { matchesKey } from "@/lib/core/names/rules/search"
import { groupColour } from "@/lib/core/venues/rules/group-colours"
import { MAX_OBJECT_NAME } from "@/lib/core/venues/schema/hall-parts"
import { groupedBy } from "@/lib/kernel/grouped"
import { messageWith, plainValues } from "@/lib/kernel/sentence"
import { wordValues } from "@/lib/seating/rules/word-values"
import type { SeatingFinding } from "@/lib/seating/schema"
import { RulesPanel } from "./rules-panel"
import type { Selection } from "./types"
import type { Floor } from "./use-floor"
import { useFloorWords } from "./use-words"

const LINE = "flex w-full items-center gap-2 border-0 px-3 py-1.5 text-left text-sm leading-tight hover:bg-paper-2"
const LIST = "m-0 list-none divide-y divide-line-2 overflow-auto p-0"
const MOST_FOUND = 8

/** Finds seated guests. The same text filters the list of those without a seat. */
function GuestSearch({ floor }: { floor: Floor }): ReactElement {
  const { t, seat } = useFloorWords()
  const query = floor.query.trim()
  const found = query === "" ? [] : [...floor.guests.values()].filter(({ searchKey }) => matchesKey(searchKey, query))
  const seated = found.filter(({ id }) => floor.placeOf.has(id))
  return (
    <div>
      <TextField
        label={t("find")}
        hideLabel
        type="search"
        placeholder={t("find")}
        value={floor.query}
        onChange={({ target }) => floor.setQuery(target.value)}
        onKeyDown={({ key }) => key === "Enter" && found[0] && floor.select({ kind: "person", id: found[0].id })}
      />
      {query !== "" && found.length === 0 ? (
        <p role="status" className="m-0 px-3 py-1.5 text-ink-2 text-sm">
          {t("notFound")}
        </p>
      ) : null}
      {seated.length > 0 ? (
        <ul className={classNames(LIST, "mt-1 rounded-lg border border-line bg-white")}>
          {seated.slice(0, MOST_FOUND).map(({ id, shownName }) => (
            <li key={id}>
              <button
                type="button"
                data-person={id}
                className={classNames(LINE, "bg-transparent")}
                onClick={() => floor.select({ kind: "person", id })}
              >
                <span>
                  {shownName}
                  <span className="block text-ink-2">
                    {seat(floor.chairOf.get(floor.placeOf.get(id)?.seatId ?? ""))}
                  </span>
                </span>
              </button>
            </li>
          ))}
        </ul>
      ) : null}
    </div>
  )
}

function WaitingList({ floor }: { floor: Floor }): ReactElement | null {
  const { t, names, about } = useFloorWords()
  const query = floor.query.trim()
  const parties = [...groupedBy(floor.waiting, ({ party }) => party).values()].filter(
    (party) => query === "" || party.some(({ searchKey }) => matchesKey(searchKey, query)),
  )
  if (parties.length === 0) return null
  return (
    <Panel title={t("waiting.title")} aside={floor.waiting.length}>
      <ul className={LIST} style={{ maxHeight: "48vh" }}>
        {parties.map((party) => {
          const id = party[0]?.id ?? ""
          const isSelected = floor.selection?.id === id
          return (
            <li key={id}>
              <button
                type="button"
                data-person={id}
                aria-pressed={isSelected}
                className={classNames(LINE, isSelected ? "bg-blue-soft" : "bg-transparent")}
                onClick={({ detail }) =>
                  detail === 0 && floor.mayEdit
                    ? floor.open({ kind: "move", id })
                    : floor.select({ kind: "person", id })
                }
              >
                {floor.mayEdit ? <GripVertical size={14} className="shrink-0 text-ink-2" aria-hidden="true" /> : null}
                <span className="min-w-0">
                  {names(party)}
                  <span className="block text-ink-2">{about(party)}</span>
                </span>
              </button>
            </li>
          )
        })}
      </ul>
    </Panel>
  )
}

/** Offers to give a name from the list to the unnamed table at which all of its people sit. */
function NameTable({ floor, finding }: { floor: Floor; finding: SeatingFinding | undefined }): ReactElement | null {
  const { t } = useFloorWords()
  if (finding?.code !== "listed_table_missing" || !floor.mayDraw) return null
  const [id, ...others] = new Set(finding.seatIds.map((seatId) => floor.chairOf.get(seatId)?.table))
  const table = others.length === 0 ? floor.objectOf.get(id ?? "") : undefined
  if (table?.name !== "") return null
  const name = finding.table.slice(0, MAX_OBJECT_NAME)
  return (
    <button
      type="button"
      className={classNames(LINE, "bg-transparent pl-8 text-blue")}
      onClick={() => floor.edit({ op: "rename", id: table.id, name })}
    >
      {t("problems.nameTable", { label: table.label, name })}
    </button>
  )
}

function Problems({ floor }: { floor: Floor }): ReactElement | null {
  const { t, object } = useFloorWords()
  const { finding: say } = useSeatingWords()
  const tables = useTranslations("tables")
  const locale = useLocale()
  const free = floor.geometry.seats.filter(({ id, blocked }) => !blocked && !floor.guestAt.has(id)).length
  const overlapping = floor.objects.filter(({ id }) => floor.overlaps.has(id))
  const problems: { text: string; shows?: Selection; finding?: SeatingFinding }[] = [
    ...(floor.waiting.length > free ? [{ text: t("problems.chairs", { count: floor.waiting.length - free }) }] : []),
    ...floor.plan.findings
      .filter(({ code }) => code !== "without_seat" && code !== "other_hall")
      .map((finding) => ({
        finding,
        text:
          finding.code === "constraint_broken" && finding.name
            ? t("problems.rule", { name: finding.name })
            : say(finding),
        shows: finding.participationIds[0] ? { kind: "person" as const, id: finding.participationIds[0] } : null,
      })),
    ...(floor.data.banquet?.findings ?? []).map((finding) => ({
      text: messageWith(tables, `findings.${finding.code}`, plainValues(wordValues(finding), locale)),
    })),
    ...overlapping.slice(-1).map(({ id }) => ({
      text: t("problems.overlap", { names: overlapping.slice(0, 6).map(object).join(tables("comma")) }),
      shows: { kind: "object" as const, id },
    })),
  ]
  if (problems.length === 0) return null
  return (
    <Panel title={t("problems.title")} aside={problems.length}>
      <ul className={LIST} style={{ maxHeight: "30vh" }}>
        {problems.map(({ text, shows = null, finding }, at) => (
          // biome-ignore lint/suspicious/noArrayIndexKey: problems have no identity of their own
          <li key={at}>
            <button type="button" className={classNames(LINE, "bg-transparent")} onClick={() => floor.select(shows)}>
              <span aria-hidden="true" className="self-start text-amber">
                ▲
              </span>
              {text}
            </button>
            <NameTable {...{ floor, finding }} />
          </li>
        ))}
      </ul>
    </Panel>
  )
}

/** The marks of the dishes and the colours of the groups that are seated here. */
function Key({ floor, showsMarks }: { floor: Floor; showsMarks: boolean }): ReactElement {
  const groups = new Map(
    [...floor.guests.values()].flatMap(({ colour, groupName }) =>
      colour === null ? [] : [[colour, groupName] as const],
    ),
  )
  return (
    <ul className="m-0 flex list-none flex-wrap gap-x-3 p-0 text-ink-2 text-sm empty:hidden">
      {(showsMarks ? [...floor.dishes] : []).map(([dish, mark]) => (
        <li key={dish}>
          <b className="font-semibold">{mark}</b> {dish}
        </li>
      ))}
      {[...groups]
        .sort(([a], [b]) => a - b)
        .map(([colour, name]) => (
          <li key={colour}>
            <span
              aria-hidden="true"
              className="mr-1 inline-block h-3 w-3 rounded-full border"
              style={{ background: groupColour(colour).fill, borderColor: groupColour(colour).line }}
            />
            {name}
          </li>
        ))}
    </ul>
  )
}

/** Beside the room: the search, people without a seat, problems and rules. Whoever is dropped here loses their seat. */
export function Side({ floor, showsMarks }: { floor: Floor; showsMarks: boolean }): ReactElement {
  return (
    <div
      data-tray
      className="flex min-w-0 flex-col gap-3 rounded-lg max-lg:order-first lg:sticky lg:min-h-[50vh] lg:top-2 lg:self-start"
    >
      <GuestSearch floor={floor} />
      <WaitingList floor={floor} />
      <Problems floor={floor} />
      <RulesPanel floor={floor} />
      <Key {...{ floor, showsMarks }} />
    </div>
  )
}
