"use client"

import { useRouter } from "next/navigation"
import { useTranslations } from "next-intl"
import { useState } from "react"
import { Picker } from "@/components/core/directory/picker"
import { useAssembly } from "@/components/core/events/assembly"
import { ActionForm } from "@/components/ui/action-form"
import { TextAreaField, TextField } from "@/components/ui/field"
import { Callout } from "@/components/ui/panel"
import { useList } from "@/components/ui/use-list"
import { ASSEMBLIES } from "@/lib/core/events/rules/assembly"
import { groupedBy } from "@/lib/kernel/grouped"
import type { RankLine } from "@/lib/workflows/start/queries/guide"
import { peopleInOrder } from "@/lib/workflows/start/rules/top-table"
import { saveRanksAction } from "./actions"

type Props = {
  eventId: string
  listed: readonly RankLine[]
  others: readonly RankLine[]
  /** Ids, in order. */
  proposed: readonly string[]
  mayEdit: boolean
  /** The page to which saving leads back. */
  afterwards: string | null
}

const numbered = (ids: readonly string[]): [string, string][] => ids.map((id, index) => [id, String(index + 1)])

/** A field for the rank of everybody who has or needs one, and a way to add anybody else. Only changed ranks are sent. */
export function RanksForm({ eventId, listed, others, proposed, mayEdit, afterwards }: Props) {
  const t = useTranslations("start.ranks")
  const assembly = useAssembly()
  const router = useRouter()
  const [typed, setTyped] = useState<ReadonlyMap<string, string>>(new Map(numbered(proposed)))
  const list = useList()
  const [unclear, setUnclear] = useState<string[]>([])
  const typeNames = (field: HTMLTextAreaElement): void => {
    const found = peopleInOrder(field.value, [...listed, ...others])
    const cleared = listed.map(({ id }): [string, string] => [id, ""])
    setTyped(new Map(field.value.trim() === "" ? numbered(proposed) : [...cleared, ...numbered(found.ids)]))
    setUnclear(found.unclear)
    field.setCustomValidity(found.unclear.length > 0 ? t("unclear", { names: list(found.unclear) }) : "")
  }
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
      {proposed.length > 0 ? <Callout title={t("proposal")} /> : null}
      {ASSEMBLIES[assembly].followsCongressRules ? null : (
        <TextAreaField
          label={t("names")}
          hint={t("namesHint")}
          error={unclear.length > 0 ? t("unclear", { names: list(unclear) }) : undefined}
          onChange={({ currentTarget }) => typeNames(currentTarget)}
        />
      )}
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
