"use client"

import { useRouter } from "next/navigation"
import { useTranslations } from "next-intl"
import { useState } from "react"
import { Picker } from "@/components/core/directory/picker"
import { useAssembly } from "@/components/core/events/assembly"
import { ActionForm } from "@/components/ui/action-form"
import { TextField } from "@/components/ui/field"
import { groupedBy } from "@/lib/kernel/grouped"
import type { RankLine } from "@/lib/workflows/start/queries/guide"
import { saveRanksAction } from "./actions"

type Props = {
  eventId: string
  listed: readonly RankLine[]
  others: readonly RankLine[]
  mayEdit: boolean
  /** The page to which saving leads back. */
  afterwards: string | null
}

/** A field for the rank of everybody who has or needs one, and a way to add anybody else. Only changed ranks are sent. */
export function RanksForm({ eventId, listed, others, mayEdit, afterwards }: Props) {
  const t = useTranslations("start.ranks")
  const assembly = useAssembly()
  const router = useRouter()
  const [typed, setTyped] = useState<ReadonlyMap<string, string>>(new Map())
  const type = (id: string, text: string): void => setTyped(new Map(typed).set(id, text))
  const added = [...typed.keys()].flatMap((id) => others.find((person) => person.id === id) ?? [])
  const lines = [...listed, ...added].map((line) => {
    const text = typed.get(line.id) ?? String(line.rank ?? "")
    return { ...line, text, wanted: text === "" ? null : Number(text) }
  })
  const byRank = groupedBy(lines, ({ wanted }) => wanted)
  const fields = (
    <ul className="m-0 list-none p-0">
      {lines.map(({ id, name, about, text, wanted }) => (
        <li key={id} className="flex items-start gap-3 border-line-2 border-b py-1.5">
          <TextField
            hideLabel
            className="w-24 shrink-0"
            type="number"
            min={1}
            max={9999}
            label={t("rankOf", { name })}
            value={text}
            disabled={!mayEdit}
            error={wanted !== null && (byRank.get(wanted)?.length ?? 0) > 1 ? t("twice") : undefined}
            onChange={({ target }) => type(id, target.value)}
          />
          <p className="m-0 min-w-0 py-1.5">
            <b className="mr-2 font-medium">{name}</b> <span className="text-ink-2 text-sm">{about}</span>
          </p>
        </li>
      ))}
    </ul>
  )
  if (!mayEdit) return fields
  const ranks = lines.filter(({ rank, wanted }) => rank !== wanted).map(({ id, wanted }) => ({ id, rank: wanted }))
  const next = 1 + lines.reduce((last, { wanted }) => Math.max(last, wanted ?? 0), 0)
  const offered = others.map(({ id, name, about, searchKey }) => ({ id, name, unit: about, searchKey }))
  return (
    <ActionForm
      action={saveRanksAction}
      fixed={{ eventId, ranks }}
      submit={t("save")}
      done={t("saved")}
      onDone={() => (afterwards ? router.push(afterwards) : setTyped(new Map()))}
    >
      {lines.length > 0 ? fields : <p className="m-0 text-ink-2">{t("nobody", { assembly })}</p>}
      <Picker
        className="max-w-sm"
        label={t("add")}
        hint={t("addHint")}
        from={offered}
        except={[...typed.keys()]}
        value={[]}
        onChange={([person]) => person && type(person.id, String(next))}
      />
    </ActionForm>
  )
}
