"use client"

import { useTranslations } from "next-intl"
import { useState } from "react"
import { ClosedNote } from "@/components/core/meeting-state/closed-note"
import { Button, LinkButton } from "@/components/ui/button"
import { ConfirmDialog, Dialog } from "@/components/ui/dialog"
import { useAction } from "@/components/ui/use-action"
import { isOpenSession } from "@/lib/core/meetings/rules/open-session"
import { HIDDEN_LINK } from "@/lib/core/meetings/rules/remote"
import { BILLINGS } from "@/lib/core/meetings/rules/session-people"
import type { MeetingPlan } from "@/lib/core/meetings/schema"
import { JOIN_FIELDS } from "@/lib/kernel/joining/details"
import { blocksPublishing } from "@/lib/kernel/severity"
import { meetingsIn } from "@/lib/schedule/conflicts/rules/meetings-in"
import { AgendaEditor } from "./agenda-editor"
import { defaultPlacement } from "./board-geometry"
import { needsApproval, RoomApproval } from "./room-approval"
import type { Scene } from "./scene"
import type { Approval, ScheduleActions } from "./types"
import { useMarks } from "./use-marks"
import { useSessionWords } from "./use-session-words"

type Part = { scene: Scene; meeting: MeetingPlan; actions: ScheduleActions; onClose: () => void }

/** All details of a meeting, with the possible actions. */
export function MeetingPanel({ approval, ...part }: Part & { approval: Approval }) {
  const { scene, meeting, actions, onClose } = part
  const t = useTranslations("schedule")
  const findings = scene.findings.filter((finding) => meetingsIn(finding).has(meeting.id))
  return (
    <Dialog
      open
      wide
      onClose={onClose}
      title={<span className="font-serif">{meeting.title}</span>}
      lead={[meeting.code, scene.kindLabels[meeting.kind] ?? meeting.kind, meeting.cancelled ? t("cancelled") : ""]
        .filter(Boolean)
        .join(" · ")}
      footer={scene.editable ? meeting.closed ? <CopyButton {...part} /> : <PanelButtons {...part} /> : undefined}
    >
      {meeting.closed ? <ClosedNote meetingId={meeting.id} /> : null}
      {findings.length > 0 ? (
        <ul className="mt-0 mb-3 list-none rounded-md border border-seal bg-seal-soft px-3 py-2 text-[14px]">
          {findings.map((finding) => (
            <li key={finding.key}>
              <span className="text-seal">{blocksPublishing(finding) ? "●" : "▲"}</span> {scene.words.finding(finding)}
            </li>
          ))}
        </ul>
      ) : null}
      <Facts scene={scene} meeting={meeting} />
      {!meeting.closed && needsApproval(meeting, scene) ? (
        <RoomApproval key={meeting.id} meeting={meeting} scene={scene} approval={approval} />
      ) : null}
      <Agenda scene={scene} meeting={meeting} actions={actions} />
    </Dialog>
  )
}

function Facts({ scene, meeting }: { scene: Scene; meeting: MeetingPlan }) {
  const t = useTranslations("schedule.meeting")
  const joining = useTranslations("joining")
  const board = useTranslations("board")
  const billing = useTranslations("meetings.billing")
  const words = useSessionWords(scene)
  const billed = words.peopleOf(meeting)
  const people = useMarks(scene)(meeting.id).people ?? 0
  const isHeading = scene.plan.meetings.some((other) => other.parentId === meeting.id)
  const joinLabels = JOIN_FIELDS.map((field) => joining(`fields.${field}`))
  const facts: [string, string][] = [
    [t("when"), scene.stampOf(meeting) || t(isHeading ? "heading" : "unscheduled")],
    [t("room"), words.rooms(meeting)],
    ...JOIN_FIELDS.map((field): [string, string] => [
      joining(`fields.${field}`),
      meeting[field] === HIDDEN_LINK ? joining("hidden") : (meeting[field] ?? ""),
    ]),
    [t("opening"), meeting.opensEvent ? t("opensEvent") : ""],
    [t("track"), meeting.track ?? ""],
    [
      t("scope"),
      isOpenSession(meeting, scene)
        ? t("openToAll")
        : [meeting.scopeText, people > 0 ? t("people", { count: people }) : ""].filter(Boolean).join(" · "),
    ],
    [t("places"), words.places(meeting)],
    ...BILLINGS.map((role): [string, string] => [
      billing(role),
      billed
        .filter((person) => person.billing === role)
        .map(({ name }) => name)
        .join(board("touches.comma")),
    ]),
    [t("description"), meeting.description ?? ""],
    [t("dress"), meeting.dress],
    [t("note"), meeting.note],
    ...(meeting.keptColumns ?? []).map(({ heading, text }): [string, string] => [heading, text]),
  ]
  return (
    <dl className="m-0 grid gap-x-4 gap-y-1" style={{ gridTemplateColumns: "88px minmax(0,1fr)" }}>
      {facts
        .filter(([, value]) => value)
        .map(([name, value]) => (
          <div key={name} className={joinLabels.includes(name) ? "no-print contents" : "contents"}>
            <dt className="text-ink-2">{name}</dt>
            <dd className="m-0 whitespace-pre-line break-words">{value}</dd>
          </div>
        ))}
    </dl>
  )
}

function Agenda({ scene, meeting, actions }: Omit<Part, "onClose">) {
  const t = useTranslations("schedule")
  const [editing, setEditing] = useState(false)
  const hasHall = Boolean(meeting.roomId && scene.words.prepared.rooms.get(meeting.roomId)?.hallId)
  return (
    <section className="mt-4 border-line-2 border-t pt-3">
      <div className="mb-2 flex items-center gap-3">
        <h3 className="m-0 font-semibold text-[15px]">{t("meeting.agenda")}</h3>
        {scene.editable && !meeting.closed ? (
          <Button size="sm" tone="quiet" onClick={() => setEditing(!editing)}>
            {t("agenda.edit")}
          </Button>
        ) : null}
        {hasHall ? (
          <LinkButton size="sm" className="ml-auto" href={`/events/${meeting.eventId}/seating/${meeting.id}`}>
            {t("meeting.seating")}
          </LinkButton>
        ) : null}
      </div>
      {editing && !meeting.closed ? (
        <AgendaEditor
          key={meeting.revision}
          meeting={meeting}
          setAgenda={actions.setAgenda}
          onDone={() => setEditing(false)}
        />
      ) : meeting.agenda.length === 0 ? (
        <p className="m-0 text-[14px] text-ink-2">{t("agenda.none")}</p>
      ) : (
        <ol className="m-0 pl-5">
          {meeting.agenda.map((item, index) => (
            // biome-ignore lint/suspicious/noArrayIndexKey: agenda items are known by their place
            <li key={index}>
              {item.title}
              <span className="text-[13px] text-ink-2">
                {" "}
                {[item.speaker, item.minutes ? `${item.minutes}′` : ""].filter(Boolean).join(" · ")}
              </span>
            </li>
          ))}
        </ol>
      )}
    </section>
  )
}

function CopyButton({ meeting, actions, onClose }: Omit<Part, "scene">) {
  const t = useTranslations("schedule.meeting")
  const copy = useAction(actions.copy, { done: t("copied"), onDone: onClose })
  const title = t("copyTitle", { title: meeting.title }).slice(0, 200)
  const input = { eventId: meeting.eventId, meetingId: meeting.id, title, day: "", keepRoom: false }
  return (
    <Button busy={copy.busy} onClick={() => copy.run(input)}>
      {t("copy")}
    </Button>
  )
}

function PanelButtons({ scene, meeting, actions, onClose }: Part) {
  const t = useTranslations("schedule.meeting")
  const input = { eventId: meeting.eventId, meetingId: meeting.id }
  const cancel = useAction(actions.cancel, { done: t("cancelled"), onDone: onClose })
  const restore = useAction(actions.restore, { done: t("restored"), onDone: onClose })
  return (
    <>
      <DeleteButton meeting={meeting} remove={actions.remove} onDone={onClose} />
      {meeting.cancelled ? (
        <Button busy={restore.busy} onClick={() => restore.run({ ...input, revision: meeting.revision })}>
          {t("restore")}
        </Button>
      ) : (
        <Button busy={cancel.busy} onClick={() => cancel.run({ ...input, revision: meeting.revision })}>
          {t("cancel")}
        </Button>
      )}
      <CopyButton meeting={meeting} actions={actions} onClose={onClose} />
      <Button onClick={() => scene.open({ what: "find", meetingId: meeting.id })}>{t("find")}</Button>
      <Button
        onClick={() =>
          scene.open({ what: "move", placement: defaultPlacement(meeting, scene.today.from, scene.plan.zone) })
        }
      >
        {t("move")}
      </Button>
      <Button tone="primary" onClick={() => scene.open({ what: "form", meetingId: meeting.id })}>
        {t("edit")}
      </Button>
    </>
  )
}

/** Deletes after confirmation, and after a second one when anything depends on the meeting. */
function DeleteButton({
  meeting,
  remove,
  onDone,
}: {
  meeting: MeetingPlan
  remove: ScheduleActions["remove"]
  onDone: () => void
}) {
  const t = useTranslations("schedule.meeting")
  const [asking, setAsking] = useState(false)
  const removal = useAction(remove, { done: t("deleted"), onDone, quiet: true })
  const hanging = removal.refusal?.code === "meeting_has_more" ? removal.refusal : null
  return (
    <>
      <Button tone="danger" className="mr-auto" onClick={() => setAsking(true)}>
        {t("delete")}
      </Button>
      <ConfirmDialog
        open={asking}
        onClose={() => {
          setAsking(false)
          removal.clear()
        }}
        danger
        busy={removal.busy}
        title={t("deleteTitle", { title: meeting.title })}
        confirm={t("delete")}
        onConfirm={() => removal.run({ eventId: meeting.eventId, meetingId: meeting.id, confirmed: hanging !== null })}
      >
        <p className="m-0">{t("deleteBody")}</p>
        {hanging ? (
          <p className="mt-2 mb-0 font-medium text-seal">
            ●{" "}
            {t("deleteHangs", {
              children: String(hanging.children ?? 0),
              seats: String(hanging.seats ?? 0),
              tasks: String(hanging.tasks ?? 0),
              notices: String(hanging.notices ?? 0),
            })}
          </p>
        ) : null}
      </ConfirmDialog>
    </>
  )
}
