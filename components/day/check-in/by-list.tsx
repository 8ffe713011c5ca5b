import { useTranslations } from "next-intl"
import { useState } from "react"
import { CheckField } from "@/components/ui/field"
import { FieldGroup } from "@/components/ui/field-group"
import { ThumbButton } from "@/components/ui/thumb-button"
import { headTally, linesAt, linesByGroup } from "@/lib/day/attendance/rules/tally"
import { ungroupedText } from "@/lib/day/attendance/rules/words"
import type { DoorDesk } from "./use-door"

/**
 * A delegation reports "all except …". Those who are on leave, or have come already, are left as they are. On the way out,
 * those who leave are ticked.
 */
export function ByList({ desk }: { desk: DoorDesk }) {
  const t = useTranslations("checkIn")
  const common = useTranslations("register")
  const [chosen, setChosen] = useState<string | null>(null)
  const [changed, setChanged] = useState<readonly string[]>([])
  const { leaving } = desk
  const groups = linesByGroup(
    desk.roll,
    desk.lines.filter(({ person }) => person.expected),
  )
  const ungrouped = ungroupedText(
    desk.roll,
    desk.roll.people.filter(({ expected, group }) => expected && !group),
    common,
  )
  const open = (group: string | null) => {
    setChosen(group)
    setChanged([])
  }
  if (chosen === null)
    return (
      <div className="grid grid-cols-2 gap-2">
        {groups.map(([name, lines]) => (
          <ThumbButton key={name} onClick={() => open(name)}>
            {name || ungrouped}{" "}
            <span className="font-normal text-ink-2">
              {headTally(lines)[leaving ? "inside" : "came"]}/{lines.length}
            </span>
          </ThumbButton>
        ))}
      </div>
    )
  const group = groups.find(([name]) => name === chosen)?.[1] ?? []
  const people = linesAt(group, leaving ? "inside" : "missing").map(({ person }) => person)
  const ticked = people.map(({ id }) => id).filter((id) => changed.includes(id) === leaving)
  return (
    <>
      <FieldGroup legend={t(leaving ? "tickLeaving" : "untick", { group: chosen || ungrouped })} least={104}>
        {people.map(({ id, name }) => (
          <CheckField
            key={id}
            label={name}
            checked={ticked.includes(id)}
            className="py-1.5"
            onChange={() =>
              setChanged(changed.includes(id) ? changed.filter((other) => other !== id) : [...changed, id])
            }
          />
        ))}
      </FieldGroup>
      <div className="flex gap-2">
        <ThumbButton onClick={() => open(null)}>{t("back")}</ThumbButton>
        <ThumbButton
          strong
          className="flex-1"
          disabled={ticked.length === 0}
          onClick={() => desk.write(ticked, "list", leaving ? "OUT" : "IN").then(() => open(null))}
        >
          {leaving
            ? t("leaveTicked", { count: ticked.length })
            : t("allExcept", { here: ticked.length, except: people.length - ticked.length })}
        </ThumbButton>
      </div>
    </>
  )
}
