"use client"

import { useTranslations } from "next-intl"
import { useState } from "react"
import { Picker } from "@/components/core/directory/picker"
import { peopleOfEvent } from "@/components/core/directory/use-candidates"
import { useAssembly } from "@/components/core/events/assembly"
import { SelectField, TextField } from "@/components/ui/field"
import { PreviewInputs } from "@/components/ui/preview-scope"
import { isOfPlace } from "@/lib/workflows/late-change/schema"
import { JoinsFields, Options, TypedFields, type TypedWords } from "./happened-fields"
import { PlaceFields } from "./place-fields"
import { RequestFields } from "./request-fields"
import type { ChangeDeskProps, Choice } from "./types"

type Props = Pick<
  ChangeDeskProps,
  "eventId" | "zone" | "needsApprover" | "what" | "address" | "preview" | "scopes" | "categories" | "groups" | "places"
> & {
  /** The address with the choices that the server has not answered yet. */
  wanted: ChangeDeskProps["address"]
  words: TypedWords
  onWords: (words: TypedWords) => void
  /** Works out what happened: its fields go into the address. */
  onShow: (address: Record<string, string>) => void
}

/** What is asked of each kind of change. */
export function HappenedFields({ eventId, what, address, wanted, preview, words, onWords, onShow, ...choices }: Props) {
  const t = useTranslations("lateChange")
  const assembly = useAssembly()
  const { scopes, categories, groups, places } = choices
  const [rank, setRank] = useState(address.rank ?? "")
  const { requestId: _, ...asked } = wanted
  // The length and extent of a move from the board hold only for that meeting.
  const show = (next: Record<string, string>): void =>
    onShow(next.meetingId && next.meetingId !== asked.meetingId ? { what, ...next } : { ...asked, ...next })
  const typed = (
    <TypedFields eventId={eventId} needsApprover={choices.needsApprover} what={what} words={words} onChange={onWords} />
  )
  if (what === "joins")
    return (
      <JoinsFields {...{ categories, groups, address }} onShow={show}>
        {typed}
      </JoinsFields>
    )
  if (isOfPlace(what)) return <PlaceFields {...{ what, address, places, scopes }} onShow={show} />
  if (preview?.request)
    return (
      <RequestFields
        {...{ eventId, words, onWords }}
        zone={choices.zone}
        name={preview.subject.name}
        request={preview.request}
        substitute={preview.substitute}
      />
    )
  const settled = preview?.bar
    ? t(`barred.${preview.bar}`)
    : preview?.isOnLeave
      ? preview.substitute
        ? t("substitute.approved", { ...preview.substitute, hasPost: String(preview.substitute.post !== "") })
        : t("onLeave")
      : null
  return (
    <div className="grid gap-3 sm:grid-cols-2 lg:grid-cols-4">
      <Picker
        label={t("who")}
        from={peopleOfEvent(eventId)}
        searches
        autoFocus={!preview}
        given={[preview && { id: address.who ?? "", name: preview.subject.name, unit: preview.subject.group }]}
        onChange={([person]) => show({ who: person?.id ?? "" })}
      />
      {what === "leave" || what === "substitute" ? (
        <SelectField
          label={t("scope")}
          value={wanted.scope ?? "event"}
          onChange={(event) => show({ scope: event.target.value })}
        >
          <Options choices={scopes} />
          <Options choices={meetingsIn(preview, scopes)} />
        </SelectField>
      ) : null}
      {what === "delegation" ? (
        <SelectField
          label={t("newGroup", { assembly })}
          value={wanted.groupId ?? ""}
          onChange={(event) => show({ groupId: event.target.value })}
        >
          <option value="">—</option>
          <Options choices={groups} />
        </SelectField>
      ) : null}
      {what === "rank" ? (
        <TextField
          type="number"
          min={1}
          max={9999}
          label={t("rank")}
          value={rank}
          onChange={({ target }) => setRank(target.value)}
          onBlur={({ target: { value } }) =>
            value === "" || value === address.rank ? undefined : show({ rank: value })
          }
          onKeyDown={(event) => (event.key === "Enter" ? event.currentTarget.blur() : undefined)}
        />
      ) : null}
      {what === "rank" ? <PreviewInputs current={rank} previewed={address.rank ?? ""} /> : null}
      {settled ? <p className="m-0 self-center text-ink-2 sm:col-span-2">{settled}</p> : typed}
    </div>
  )
}

/** The meetings of the person, as further scopes. */
const meetingsIn = (preview: ChangeDeskProps["preview"], scopes: readonly Choice[]): Choice[] =>
  (preview?.lines.meetings ?? [])
    .map(({ meetingId, title }) => ({ value: `meeting:${meetingId}`, label: title }))
    .filter(({ value }) => !scopes.some((known) => known.value === value))
