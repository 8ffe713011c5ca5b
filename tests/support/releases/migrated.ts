import { OFFICE_ID } from "@/lib/core/events/schema"

/** "Table.column" → SQL that gives its old value from today's tables, where the row is `t`. Null: it is not compared. "Table.*" is a dropped table. */
export type Migrated = Readonly<Record<string, string | null>>

const replaced = (text: string, earlier: Readonly<Record<string, string>>): string =>
  Object.entries(earlier).reduce((sql, [now, then]) => `replace(${sql}, '${now}', '${then}')`, text)

const SETTINGS = `${replaced("settings::text", { blocksSaving: "refuse", blocksPublishing: "block", '"hidden"': '"ignore"' })}::jsonb`
const KINDS = { PLENARY: "全体会议", PRESIDIUM: "主席团会议", DELEGATION: "代表团会议", OTHER: "其他" }
const answered = (column: string, otherwise = "NULL"): string =>
  `coalesce((SELECT ${column} FROM "Presence" p WHERE p.id = t.id), ${otherwise})`
/** A payload without the content that was made of its subject and its text. */
const MAIL_TEXT = `(CASE WHEN (payload->'content') - '{locale,body,button}'::text[] = jsonb_build_object('title', payload->'subject')
  THEN payload - 'content' ELSE payload END)`

/** Where each migration has put stored values. One that changes or moves any needs its entry here. */
const BY_MIGRATION: Readonly<Record<string, Migrated>> = {
  "0004": { "Event.settings": SETTINGS, "OfficeSettings.settings": `${SETTINGS} - 'selfApproval'` },
  "0005": { "Meeting.kind": replaced("kind", KINDS) },
  "0007": {
    "Occupancy.cause": replaced("cause", { CLOSURE: "BLOCK" }),
    "Room.releaseAfterMinutes": '"freeAfterMinutes"',
  },
  "0012": {
    // The address of a personal page is taken out of mails. Nothing may keep it, so the text cannot be compared.
    "OutboxMessage.payload": null,
  },
  // Counters of sign-ins begin anew.
  "0013": { "User.failedSignIns": null, "User.lockedUntil": null, "User.sessionEpoch": null },
  "0017": {
    "NoticeRecipient.answer": answered("answer::text", "'NONE'"),
    "NoticeRecipient.answeredAt": answered('"saidAt"'),
    "NoticeRecipient.answeredVersion": answered('"seenVersion"'),
    "NoticeRecipient.enteredById": answered('"saidById"'),
    ...Object.fromEntries([
      ...["decidedAt", "decidedById", "decidedByName", "decision"].map((name) => [
        `NoticeRecipient.${name}`,
        answered(`"${name}"`),
      ]),
      ...["decisionNote", "reason", "substituteName", "substitutePost"].map((name) => [
        `NoticeRecipient.${name}`,
        answered(`"${name}"`, "''"),
      ]),
    ]),
  },
  // On the office's list, `imported` still has the category in which somebody came.
  "0065": {
    "Participation.category": `CASE WHEN "eventId" = '${OFFICE_ID}' AND category = 'INVITED'
      THEN coalesce(imported->>'category', 'STAFF') ELSE category::text END`,
  },
  "0069": { "OfficeSettings.settings": "settings - 'selfApproval'" },
  "0100": {
    // A failed mail had neither a body nor a topic.
    "HandMessage.words": `words - 'isDerived' - 'fullText' - CASE WHEN words->'body' IS NULL THEN 'topic' ELSE '' END`,
    "OutboxMessage.payload": `${MAIL_TEXT} - 'derived'`,
  },
  // The marks have become columns, which tests/store/session/tasks/upgrade.test.ts compares.
  "0132": { "Task.told": null },
  // A cache key, which is renewed with its snapshot.
  "0138": { "PlanVersion.snapshotStamp": null },
  // Undo history that no release after c8b65e88 could use. The marks in `HeardFact` are compared as those of 0132.
  "0145": { "CarChange.*": null, "Round.lastPlan": null },
  // The label of a list of sign-ups is still the text of its session.
  "0147": {
    "MeetingScope.ref": `coalesce((SELECT "scopeText" FROM "Meeting" m WHERE m.id = t."meetingId" AND t.kind = 'PERSON'
      AND t.role = 'ATTEND' AND "scopeText" ~ '^(Those attending on |Workshop: |Dinner$)'), ref)`,
  },
  // tests/store/veterans/veterans.test.ts checks what becomes of the tasks that had this mark.
  "0148": { "OutboxMessage.payload": MAIL_TEXT, "VeteranWish.leftOver": null },
  // tests/store/releases/schedules.test.ts compares the stored schedules with those that are computed.
  "0150": { "Itinerary.*": null },
  "0153": {
    "HeardFact.value": `CASE WHEN value->'minorValues' = '["arrives"]' THEN value - 'minorValues' ELSE value END`,
  },
  // What a task's people had heard is no longer copied. tests/store/session/tasks/upgrade.test.ts checks what is still told.
  "0155": {
    "Task.announcedAt": '"sentAt"',
    "Task.escalatedToId": null,
    "TaskHelper.announcedAt": null,
    ...Object.fromEntries(
      ["ToId", "AssignedAt", "StartsAt", "DueAt", "CalledOff", "MeetingId", "MeetingStart", "RoomId", "FirstDay"].map(
        (name) => [`Task.announced${name}`, null],
      ),
    ),
  },
  "0156": { "FollowUpItem.told": '"remindedAt"' },
}

/** Cells that a migration rewrites in a way that SQL cannot reverse. tests/store/releases/conference.test.ts checks what they become. */
const REWRITTEN: Readonly<Record<string, RegExp>> = {
  "0138": /Passcode: /,
  "0145": /"marks": \{"list"/,
  // Undo steps with lists of sign-ups, which tests/store/core/meetings/sign-up-lists.test.ts undoes.
  "0147": /"ref": "[^"]+", "kind": "PERSON"/,
  // The roles that a standing absence has passed on are covers.
  "0160": /"by": "meetings\.roles"/,
}

export const isRewrittenSince = (schema: string, cell: string): boolean =>
  Object.entries(REWRITTEN).some(([number, cells]) => number > schema && cells.test(cell))

/** What the migrations after a back-up's schema have changed. Of two entries for one column the earlier counts, so it undoes both. */
export const migratedSince = (schema: string): Migrated =>
  Object.assign(
    {},
    ...Object.entries(BY_MIGRATION)
      .filter(([number]) => number > schema)
      .map(([, changed]) => changed)
      .reverse(),
  )
