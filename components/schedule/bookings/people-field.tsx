"use client"

import { useTranslations } from "next-intl"
import { Picker } from "@/components/core/directory/picker"
import { useList } from "@/components/ui/use-list"

export type NamedPerson = { personId: string; name: string; required: boolean }

/** The route that finds the people whom the user may add to a booking, an appointment or a meeting. */
export const NAMEABLE_PEOPLE = "/rooms/people"

/** The people of a booking, each required or optional, with their other entries at that time. */
export function PeopleField({
  people,
  busy,
  onChange,
}: {
  people: readonly NamedPerson[]
  /** Name → other entries at that time. */
  busy: ReadonlyMap<string, readonly string[]>
  onChange: (next: NamedPerson[]) => void
}) {
  const t = useTranslations("bookings")
  const list = useList()
  const change = (personId: string, required: boolean) =>
    onChange(people.map((person) => (person.personId === personId ? { ...person, required } : person)))
  return (
    <fieldset className="m-0 min-w-0 border-0 p-0">
      <legend className="sr-only">{t("people.legend")}</legend>
      <Picker
        label={t("people.add")}
        from={NAMEABLE_PEOPLE}
        value={[]}
        except={people.map(({ personId }) => personId)}
        onChange={(added) =>
          onChange([...people, ...added.map(({ id, name }) => ({ personId: id, name, required: true }))])
        }
      />
      {people.length > 0 ? (
        <ul className="m-0 mt-2 list-none divide-y divide-line-2 rounded-md border border-line p-0">
          {people.map(({ personId, name, required }) => {
            const at = busy.get(name) ?? []
            return (
              <li key={personId} className="flex flex-wrap items-center gap-x-3 gap-y-0.5 px-3 py-1 text-[14px]">
                <span className="font-medium">{name}</span>
                <span className={at.length > 0 ? "min-w-0 flex-1 text-amber" : "min-w-0 flex-1 text-ink-2"}>
                  {at.length > 0 ? `▲ ${t("people.busy", { titles: list(at) })}` : t("people.free")}
                </span>
                <label className="inline-flex min-h-7 items-center gap-1.5">
                  <input
                    type="checkbox"
                    className="h-4 w-4 accent-seal"
                    checked={!required}
                    aria-label={t("people.optionalOf", { name })}
                    onChange={(event) => change(personId, !event.target.checked)}
                  />
                  <span aria-hidden="true">{t("people.optional")}</span>
                </label>
                <button
                  type="button"
                  aria-label={t("people.remove", { name })}
                  onClick={() => onChange(people.filter((person) => person.personId !== personId))}
                  className="h-7 w-7 border-0 bg-transparent text-ink-2 hover:text-ink"
                >
                  ×
                </button>
              </li>
            )
          })}
        </ul>
      ) : null}
    </fieldset>
  )
}
