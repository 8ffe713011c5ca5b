import { useTranslations } from "next-intl"
import { type FormEvent, useState } from "react"
import { TextField } from "@/components/ui/field"
import { findAtDoor } from "@/lib/day/attendance/rules/door"
import type { RollLine } from "@/lib/day/attendance/rules/tally"
import { rollSeatText, standingText } from "@/lib/day/attendance/rules/words"
import type { DoorDesk } from "./use-door"

const SHOWN = 12

/** Search. Enter takes the only match; namesakes have to be chosen. */
export function ByName({ desk }: { desk: DoorDesk }) {
  const t = useTranslations("checkIn")
  const common = useTranslations("register")
  const [query, setQuery] = useState("")
  const { roll, index, lines } = desk
  const found = (index ? findAtDoor(roll, index, query) : []).flatMap((place) => lines[place] ?? [])
  const choose = (line: RollLine) => {
    desk.meet(line, "name")
    setQuery("")
  }
  const submit = (event: FormEvent) => {
    event.preventDefault()
    if (found[0] && found.length === 1) return choose(found[0])
    if (found.length > 0 || query.length < 6) return
    // A scanner types here as well.
    desk.scan(query)
    setQuery("")
  }
  return (
    <form data-takes-codes onSubmit={submit}>
      <TextField
        label={t("search")}
        value={query}
        onChange={({ target }) => setQuery(target.value)}
        autoFocus
        autoComplete="off"
      />
      <ul className="m-0 mt-1 list-none p-0">
        {found.slice(0, SHOWN).map((line) => (
          <li key={line.person.id}>
            <button
              type="button"
              onClick={() => choose(line)}
              className="flex w-full items-center gap-3 border-line border-b bg-white px-3 py-1.5 text-left leading-snug"
            >
              <span className="min-w-0 flex-1">
                <strong className="block text-[19px]">{line.person.name}</strong>
                <span className="text-[14px] text-ink-2">
                  {[line.person.group, line.person.unit, rollSeatText(line.person, common)].filter(Boolean).join(" · ")}
                </span>
              </span>
              {line.person.expected || line.moves.arrived
                ? standingText(line, common)
                : line.person.mayCome
                  ? null
                  : t(`answer.${line.person.barred ?? "notInvited"}`)}
            </button>
          </li>
        ))}
      </ul>
      {query !== "" && (found.length === 0 || found.length > SHOWN) ? (
        <p className="my-1 text-ink-2">{t("matches", { count: found.length })}</p>
      ) : null}
    </form>
  )
}
