"use client"

import { useLocale, useTranslations } from "next-intl"
import { type FormEvent, type ReactNode, useEffect, useMemo, useRef, useState } from "react"
import { HowCounted } from "@/components/core/office/how-counted"
import { Badge } from "@/components/ui/badge"
import { Button } from "@/components/ui/button"
import { SelectField, TextField } from "@/components/ui/field"
import { namedOptions } from "@/components/ui/field-group"
import { Provisional } from "@/components/ui/provisional"
import { useAction } from "@/components/ui/use-action"
import { useList } from "@/components/ui/use-list"
import { spokenLead } from "@/lib/session/tasks/rules/lead"
import { type LineChoices, type LinePart, type ReadLine, readTaskLine } from "@/lib/session/tasks/rules/line"
import { foldNamesakes } from "@/lib/session/tasks/rules/namesakes"
import { dueText } from "@/lib/session/tasks/rules/task"
import { parseUnlistedId } from "@/lib/session/tasks/schema/choices"
import type { TaskScene } from "./types"
import { useOwners } from "./use-owners"

type Scene = Pick<TaskScene, "eventId" | "assembly" | "zone" | "meetings" | "now" | "leadGround"> & {
  actions: Pick<TaskScene["actions"], "create">
}

type PartWords = Record<LinePart, (value: string | null) => string>

/** How a line was read: its title, a chip for each other part, and what was not understood. */
function Reading({ read, words }: { read: ReadLine; words: PartWords }) {
  const t = useTranslations("tasks")
  const list = useList()
  const { task, unknown, unreadTimes } = read
  const missing = unknown.filter((text) => !unreadTimes.includes(text))
  const lead = spokenLead(task)
  const details = [
    task.helperIds.length > 0 && t("helpersAre", { names: list(task.helperIds.map(words.owner)) }),
    lead && t("leadTime.spoken", lead),
    task.meetingId && words.meeting(task.meetingId),
    t(`areas.${task.area}`),
    task.priority === 1 && t("priorities.1"),
  ]
  return (
    <>
      <strong>{task.title || t("line.noTitle")}</strong>
      <Badge tone={task.ownerId ? "blue" : "neutral"}>{words.owner(task.ownerId)}</Badge>
      <Badge tone={task.dueAt ? "blue" : "neutral"}>{words.due(task.dueAt)}</Badge>
      <span className="text-ink-2">{details.filter(Boolean).join(" · ")}</span>
      {missing.length > 0 ? (
        <span className="w-full text-seal">● {t("line.unknown", { words: list(missing) })}</span>
      ) : null}
      {unreadTimes.length > 0 ? (
        <span className="w-full text-seal">● {t("line.unreadTime", { words: list(unreadTimes) })}</span>
      ) : null}
      <Provisional years={read.provisionalYears} />
    </>
  )
}

type MeetingChoiceProps = Pick<Scene, "meetings"> & { id: string | null; onChoose: (id: string) => void }

/** Ties the task to a meeting, where the event has several. */
function MeetingChoice({ meetings, id, onChoose }: MeetingChoiceProps): ReactNode {
  const t = useTranslations("tasks")
  const offered = meetings.filter(({ cancelled }) => !cancelled)
  if (offered.length < 2) return null
  return (
    <SelectField
      label={t("fields.meeting")}
      value={id ?? ""}
      onChange={({ target }) => onChoose(target.value)}
      className="max-w-md"
    >
      <option value="">{t("wholeEvent")}</option>
      {namedOptions(offered.map((meeting) => ({ id: meeting.id, name: meeting.title })))}
    </SelectField>
  )
}

/** Adds a task from one line, and shows what it has understood while it is typed. */
export function QuickAdd({ scene, primary }: { scene: Scene; primary?: boolean }) {
  const t = useTranslations("tasks")
  const locale = useLocale()
  const { eventId, assembly, zone, meetings, actions } = scene
  const { owners, isLoading, hasFailed, load } = useOwners(eventId)
  const staff = useMemo(() => foldNamesakes(owners ?? []), [owners])
  const [isSent, setSent] = useState(false)
  const [line, setLine] = useState("")
  const [chosen, setChosen] = useState<LineChoices>({})
  const form = useRef<HTMLFormElement>(null)
  // The page may have been open since yesterday.
  const ahead = useMemo(() => scene.now.getTime() - Date.now(), [scene.now])
  const read = readTaskLine(line, { ...scene, staff, now: new Date(Date.now() + ahead) }, chosen)
  const { task, ownerContact, dueWords, questions, unknown, unreadTimes } = read
  const owner = staff.find(({ id }) => id === task.ownerId)
  const clear = () => {
    setLine("")
    setChosen({})
    // Somebody who joins the event with this task has a new id.
    if ([task.ownerId, ...task.helperIds].some((id) => id && parseUnlistedId(id))) load()
  }
  const { run, busy } = useAction(actions.create, { done: t("created"), onDone: clear })
  const words: PartWords = {
    owner: (id) => {
      const unlisted = parseUnlistedId(id ?? "")
      if (unlisted?.kind === "new")
        return [t("line.newPerson", { name: unlisted.key }), ownerContact?.email, ownerContact?.phone]
          .filter(Boolean)
          .join(" · ")
      const person = staff.find((choice) => choice.id === id)
      if (!person) return t("noOwner")
      return id === task.ownerId ? person.name : [person.name, person.unit, person.post].filter(Boolean).join(" · ")
    },
    meeting: (id) => meetings.find((meeting) => meeting.id === id)?.title ?? t("wholeEvent"),
    due: (dueAt) =>
      dueText({ dueAt, startsAt: dueAt === task.dueAt ? task.startsAt : null }, zone, locale) || t("noDue"),
  }
  const submit = (event: FormEvent) => {
    event.preventDefault()
    if (!owners) load()
    setSent(!busy)
  }
  // Enter may be pressed before the people have arrived.
  useEffect(() => {
    if (!isSent || isLoading) return
    setSent(false)
    if (!owners) return
    if (questions.length > 0 || unreadTimes.length > 0)
      form.current?.querySelector<HTMLElement>("fieldset button")?.focus()
    else if (task.title !== "" && unknown.length === 0)
      void run({ ...task, eventId, ownerContact, dueWords, standard: "", proof: "tick" })
  })
  const answer = (choice: LineChoices) => {
    setChosen({ ...chosen, ...choice })
    form.current?.querySelector("input")?.focus()
  }
  return (
    <form ref={form} onSubmit={submit} className="flex flex-col gap-1">
      <div className="flex items-end gap-2">
        <TextField
          label={t("line.label")}
          placeholder={t("line.example", { assembly })}
          value={line}
          maxLength={200}
          autoComplete="off"
          onFocus={load}
          onChange={({ target }) => {
            setLine(target.value)
            // Another time that is not understood may have been typed.
            setChosen(target.value === "" ? {} : { ...chosen, keepUnread: false })
          }}
          className="flex-1"
        />
        <Button type="submit" tone={primary ? "primary" : undefined} busy={busy || isSent}>
          {t("line.add")}
        </Button>
      </div>
      <output className="flex flex-wrap items-center gap-1.5 text-sm">
        {line !== "" && owners ? <Reading read={read} words={words} /> : null}
        {owners && parseUnlistedId(task.ownerId ?? "")?.kind === "new" ? (
          <Button size="sm" tone="quiet" onClick={() => answer({ declineNew: true })}>
            {t("line.declineNew")}
          </Button>
        ) : null}
        {owner?.outsideAccount ? (
          <span className="w-full text-ink-2">{t("line.outsideAccount", { name: owner.name })}</span>
        ) : null}
        {hasFailed ? <span className="text-seal">● {t("line.peopleFailed")}</span> : null}
      </output>
      {line === "" ? null : (
        <MeetingChoice
          meetings={meetings}
          id={task.meetingId}
          onChoose={(meeting) => setChosen({ ...chosen, meeting })}
        />
      )}
      <HowCounted steps={read.dueSteps} />
      {unreadTimes.length > 0 ? (
        <fieldset aria-label={t("line.keepUnread")} className="m-0 border-0 p-0">
          <Button size="sm" onClick={() => answer({ keepUnread: true })}>
            {t("line.keepUnread")}
          </Button>
        </fieldset>
      ) : null}
      {(owners ? questions : []).map(({ part, options }) => (
        <fieldset key={part} className="m-0 flex min-w-0 flex-wrap gap-2 border-0 p-0">
          <legend className="text-[14px] text-amber">▲ {t(`line.ask.${part}`)}</legend>
          {options.slice(0, 12).map((value) => (
            <Button key={value} size="sm" onClick={() => answer({ [part]: value })}>
              {words[part](value)}
            </Button>
          ))}
        </fieldset>
      ))}
    </form>
  )
}
