"use client"

import { useLocale, useTranslations } from "next-intl"
import { type FormEvent, useMemo, useRef, useState } from "react"
import { HowCounted } from "@/components/core/office/how-counted"
import { Button } from "@/components/ui/button"
import { TextField } from "@/components/ui/field"
import { Provisional } from "@/components/ui/provisional"
import { useAction } from "@/components/ui/use-action"
import { useList } from "@/components/ui/use-list"
import { spokenLead } from "@/lib/session/tasks/rules/lead"
import { type LineChoices, type LinePart, readTaskLine } from "@/lib/session/tasks/rules/line"
import { dueText } from "@/lib/session/tasks/rules/task"
import { AddColleague } from "./add-colleague"
import type { TaskScene } from "./types"

type Scene = Pick<TaskScene, "eventId" | "assembly" | "zone" | "staff" | "meetings" | "now" | "leadGround"> & {
  actions: Pick<TaskScene["actions"], "create">
}

/** Adds a task from one line, and shows what it has understood while it is typed. */
export function QuickAdd({ scene }: { scene: Scene }) {
  const t = useTranslations("tasks")
  const locale = useLocale()
  const list = useList()
  const { eventId, assembly, zone, staff, meetings, actions } = scene
  const [line, setLine] = useState("")
  const [chosen, setChosen] = useState<LineChoices>({})
  const form = useRef<HTMLFormElement>(null)
  // The page may have been open since yesterday.
  const ahead = useMemo(() => scene.now.getTime() - Date.now(), [scene.now])
  const read = readTaskLine(line, { ...scene, now: new Date(Date.now() + ahead) }, chosen)
  const { task, dueWords, questions, unknown, unreadTimes } = read
  const missing = unknown.filter((words) => !unreadTimes.includes(words))
  const clear = () => {
    setLine("")
    setChosen({})
  }
  const { run, busy } = useAction(actions.create, { done: t("created"), onDone: clear })
  const words: Record<LinePart, (value: string | null) => string> = {
    owner: (id) => staff.find((person) => person.id === id)?.name ?? t("noOwner"),
    meeting: (id) => meetings.find((meeting) => meeting.id === id)?.title ?? t("wholeEvent"),
    due: (dueAt) => dueText({ dueAt }, zone, locale) || t("noDue"),
  }
  const submit = (event: FormEvent) => {
    event.preventDefault()
    if (questions.length > 0 || unreadTimes.length > 0)
      form.current?.querySelector<HTMLElement>("fieldset button")?.focus()
    else if (task.title !== "" && unknown.length === 0) void run({ ...task, eventId, dueWords, standard: "" })
  }
  const answer = (choice: LineChoices) => {
    setChosen({ ...chosen, ...choice })
    form.current?.querySelector("input")?.focus()
  }
  const lead = spokenLead(task)
  const beforeDue = [
    words.owner(task.ownerId),
    task.helperIds.length > 0 && t("helpersAre", { names: list(task.helperIds.map(words.owner)) }),
    lead && t("leadTime.spoken", lead),
  ]
  const afterDue = [words.meeting(task.meetingId), t(`areas.${task.area}`), task.priority === 1 && t("priorities.1")]
  return (
    <form ref={form} onSubmit={submit} className="flex flex-col gap-1">
      <div className="flex items-end gap-2">
        <TextField
          label={t("line.label")}
          placeholder={t("line.example", { assembly })}
          value={line}
          maxLength={200}
          autoComplete="off"
          onChange={({ target }) => {
            setLine(target.value)
            // Another time that is not understood may have been typed.
            setChosen({ ...chosen, keepUnread: false })
          }}
          className="flex-1"
        />
        <Button type="submit" busy={busy}>
          {t("line.add")}
        </Button>
      </div>
      <output className="text-[14px]">
        {line === "" ? null : (
          <>
            <strong>{task.title || t("line.noTitle")}</strong>{" "}
            <span className="text-blue">
              {beforeDue.filter(Boolean).join(" · ")} ·{" "}
              <span className="whitespace-nowrap">{words.due(task.dueAt)}</span> ·{" "}
              {afterDue.filter(Boolean).join(" · ")}
            </span>
          </>
        )}
        {missing.length > 0 ? (
          <span className="block text-seal">● {t("line.unknown", { words: list(missing) })}</span>
        ) : null}
        {unreadTimes.length > 0 ? (
          <span className="block text-seal">● {t("line.unreadTime", { words: list(unreadTimes) })}</span>
        ) : null}
        <Provisional years={read.provisionalYears} />
      </output>
      {line !== "" && !task.ownerId ? <AddColleague scene={scene} /> : null}
      <HowCounted steps={read.dueSteps} />
      {unreadTimes.length > 0 ? (
        <fieldset aria-label={t("line.keepUnread")} className="m-0 border-0 p-0">
          <Button size="sm" onClick={() => answer({ keepUnread: true })}>
            {t("line.keepUnread")}
          </Button>
        </fieldset>
      ) : null}
      {questions.map(({ part, options }) => (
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
