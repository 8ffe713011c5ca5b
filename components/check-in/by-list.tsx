import { useTranslations } from "next-intl"
import { useState } from "react"
import { CheckField } from "@/components/ui/field"
import { FieldGroup } from "@/components/ui/field-group"
import { headTally, linesAt, linesByGroup } from "@/lib/attendance/rules/tally"
import { DoorButton } from "./door-button"
import type { DoorDesk } from "./use-door"

/** A delegation reports "all except …". Those who are on leave, or have come already, are left as they are. */
export function ByList({ desk }: { desk: DoorDesk }) {
  const t = useTranslations("checkIn")
  const common = useTranslations("register")
  const [chosen, setChosen] = useState<string | null>(null)
  const [except, setExcept] = useState<readonly string[]>([])
  const groups = linesByGroup(
    desk.roll,
    desk.lines.filter(({ person }) => person.expected),
  )
  const open = (group: string | null) => {
    setChosen(group)
    setExcept([])
  }
  if (chosen === null)
    return (
      <div className="grid grid-cols-2 gap-2">
        {groups.map(([name, lines]) => (
          <DoorButton key={name} onClick={() => open(name)}>
            {name || common("noGroup")}{" "}
            <span className="font-normal text-ink-2">
              {headTally(lines).came}/{lines.length}
            </span>
          </DoorButton>
        ))}
      </div>
    )
  const missing = linesAt(groups.find(([name]) => name === chosen)?.[1] ?? [], "missing").map(({ person }) => person)
  const presentIds = missing.flatMap(({ id }) => (except.includes(id) ? [] : id))
  return (
    <>
      <FieldGroup legend={t("untick", { group: chosen || common("noGroup") })} least={104}>
        {missing.map(({ id, name }) => (
          <CheckField
            key={id}
            label={name}
            checked={!except.includes(id)}
            className="py-1.5"
            onChange={({ target }) =>
              setExcept(target.checked ? except.filter((other) => other !== id) : [...except, id])
            }
          />
        ))}
      </FieldGroup>
      <div className="flex gap-2">
        <DoorButton onClick={() => open(null)}>{t("back")}</DoorButton>
        <DoorButton
          strong
          className="flex-1"
          disabled={presentIds.length === 0}
          onClick={() => desk.write(presentIds, "list").then(() => open(null))}
        >
          {t("allExcept", { here: presentIds.length, except: missing.length - presentIds.length })}
        </DoorButton>
      </div>
    </>
  )
}
