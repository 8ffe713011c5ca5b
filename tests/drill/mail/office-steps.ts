import { addMinutes } from "date-fns"
import { must } from "@/lib/cli/demo/must"
import { wordsOf } from "@/lib/core/contracts/words"
import { answerFields } from "@/lib/core/presence/schema"
import { lockPresence, sayPresence } from "@/lib/core/presence/store/say"
import { reportIncidentInput } from "@/lib/day/incidents/schema"
import { reportIncident } from "@/lib/day/incidents/store/log"
import { NOT_BEGUN } from "@/lib/day/run-sheet/rules/run"
import { inRecord, tellDeputy } from "@/lib/deputies/deputy-record/store/open"
import type { Locale } from "@/lib/kernel/locale"
import { officeLocale } from "@/lib/kernel/office-profile"
import { accept } from "@/lib/kernel/outcome"
import { db, inTransaction, transaction } from "@/lib/platform/db"
import { wordsFor } from "@/lib/platform/messages"
import { newId } from "@/lib/platform/new-id"
import { appointmentInput, createBookingInput } from "@/lib/schedule/bookings/schema"
import { createAppointment, removeAppointment } from "@/lib/schedule/bookings/store/appointments"
import { createBooking } from "@/lib/schedule/bookings/store/create"
import { setUnitAgent } from "@/lib/session/unit-receipts/store/agents"
import { whenWords } from "@/lib/veterans/rules/day-words"
import { onRoll } from "@/lib/veterans/store/open"
import { tellLeader } from "@/lib/veterans/store/tell"
import { editPlan } from "@/lib/workflows/editing/store/edit-plan"
import { pressSteps } from "@/lib/workflows/proceedings/store"
import { tellLines } from "@/lib/workflows/publishing/store/tell-lines"
import { chaseItems, chaseTheSilent } from "@/tests/support/reminders"
import { makeUser } from "../../support/users"
import { changeNoticeRules, type Scene, type Step } from "./steps"

function tellLine({ admin, event, reader, now }: Scene, kind: "change" | "coverage"): Promise<string[]> {
  const words = wordsOf("coverage")((t) => t("told.line", { what: "Materials · 材料", words: "No. 12" }))
  return transaction((tx) => tellLines({ tx, actor: admin, event, now }, kind, [{ id: reader.id, about: kind, words }]))
}

/** What makes the Chinese demo's office send the mails that only a congress has. */
export const OFFICE_STEPS: Readonly<Record<string, Step>> = {
  async liaison({ admin, event, reader, now }) {
    const { name: unit } = await db().group.findFirstOrThrow({
      where: { eventId: event.id, participations: { some: { id: reader.id } } },
    })
    must(
      "liaison",
      await setUnitAgent(admin, { eventId: event.id, unit, role: "liaison", participationId: reader.id }, now),
    )
  },
  async leaveToEndorse(scene) {
    const { event, now } = scene
    await changeNoticeRules(scene, { headsFirst: true })
    const { id, person } = await db().participation.findFirstOrThrow({
      where: { eventId: event.id, category: "DEPUTY" },
      include: { person: true },
      orderBy: { listNumber: "desc" },
    })
    const deputy = { kind: "delegate", eventId: event.id, participationId: id, name: person.name } as const
    const about = { meetingId: null, from: null, to: null, noticeId: null }
    const said = { about, fields: answerFields.parse({ answer: "LEAVE", reason: "因公出差" }), seenVersion: null }
    must(
      "leave",
      await inTransaction(async (tx) =>
        sayPresence(tx, deputy, must("deputy", (await lockPresence(tx, event.id, id)) ?? undefined), said, now),
      ),
    )
    await chaseTheSilent(now)
  },
  async returnFromLeave({ admin, event }) {
    const { personId } = await db().participation.findFirstOrThrow({
      where: { eventId: event.id, category: "OBSERVER" },
      orderBy: { listNumber: "desc" },
    })
    const away = {
      personId,
      title: "赴省城开会",
      day: event.startsOn,
      from: "08:00",
      to: "18:00",
      absent: true,
      approvedBy: "秘书长",
    }
    const { id } = must("absence", await editPlan(createAppointment)(admin, appointmentInput.parse(away)))
    must("return", await editPlan(removeAppointment)(admin, { holdId: id }))
  },
  async roomRequest({ event, now }) {
    const room = await db().room.findFirstOrThrow({ where: { keeperId: { not: null } } })
    const clerk = await makeUser("clerk-of-drill", "CLERK")
    const request = { roomId: room.id, title: "座谈会", day: event.endsOn, from: "17:30", to: "18:30" }
    must("booking", await createBooking(clerk, createBookingInput.parse(request), now))
  },
  changeAtOnce: (scene) => tellLine(scene, "change"),
  coverage: (scene) => tellLine(scene, "coverage"),
  record: async ({ admin, reader, now }) =>
    must(
      "record",
      await inRecord(admin, reader.personId, async (open) =>
        accept(await tellDeputy(open, (t) => t("mail.returned", { title: "走访选民", reason: "请补充日期" }), now)),
      ),
    ),
  async homeVisit({ admin, event, reader, now }) {
    const day = event.startsOn
    const line = (locale: Locale): string =>
      wordsFor(locale, "veterans")("mail.goesAhead", { late: "王伟", name: "李芳", when: whenWords(day, 600, locale) })
    const news = { leaderId: reader.personId, title: "春节走访", day, about: "visit", line }
    must("visit", await onRoll(admin, now, async (open) => accept(await tellLeader(open, news))))
  },
  followUp: ({ now }) => chaseItems(addMinutes(now, 14 * 24 * 60)),
  async incident({ admin, event, now }) {
    const plan = await db().contingencyPlan.findFirstOrThrow({ where: { eventId: event.id } })
    const report = reportIncidentInput.parse({
      eventId: event.id,
      planId: plan.id,
      place: "大礼堂",
      text: "会场东侧断电。",
    })
    must("incident", await reportIncident(admin, report, { now, locale: officeLocale() }))
  },
  async delay({ admin, event }) {
    const { meeting } = await db().runSheet.findFirstOrThrow({
      where: { meeting: { eventId: event.id } },
      include: { meeting: true },
    })
    const press = async (kind: "next" | "told", stepId: string, at: Date): Promise<unknown> =>
      must(
        kind,
        await pressSteps(
          admin,
          { eventId: event.id, meetingId: meeting.id },
          [{ kind, stepId, nonce: newId(), minutes: 0, at: at.getTime() }],
          at,
        ),
      )
    await press("next", NOT_BEGUN, must("start", meeting.startsAt ?? undefined))
    await press("told", "", addMinutes(must("end", meeting.endsAt ?? undefined), 10))
  },
}
