// @module-tag long
import fc from "fast-check"
import { beforeAll, beforeEach, expect, it } from "vitest"
import { handMessages, stillWaits } from "@/lib/core/notices/queries/by-hand"
import { enqueue } from "@/lib/core/notices/store/outbox"
import { drainChannel } from "@/lib/core/notices/store/pump"
import { channelSettings, type SendingChannel } from "@/lib/kernel/channels"
import { ALIYUN } from "@/lib/platform/channels/answers/aliyun"
import { smtpFailure } from "@/lib/platform/channels/answers/smtp"
import { verdictIn } from "@/lib/platform/channels/answers/verdict"
import { type MailTransport, refusedByVendor, transportOf } from "@/lib/platform/channels/sender"
import { db } from "@/lib/platform/db"
import { smallSession } from "@/tests/store/workflows/publishing/session"
import { freshDatabase } from "@/tests/support/database"
import { plainMail } from "@/tests/support/plain-mail"
import { expectConsole } from "@/tests/support/quiet"
import { rounds } from "@/tests/support/rounds"
import { downFor, emptyChannels, firstPeople, phoneOf, tally } from "./queue"
import { addObservers, minute } from "./sending"

freshDatabase()
const MOST_PEOPLE = 30
let eventId: string
let readers: string[]
beforeAll(async () => {
  const session = await smallSession()
  eventId = session.eventId
  readers = await addObservers(session, MOST_PEOPLE)
})
beforeEach(() => expectConsole(/mail_server/))

/** `step` is the SMTP command. A vendor's `reply` is its code. */
type Answer = { step: string; reply: string }
type Case = {
  channel: SendingChannel
  connections: number
  /** For each person in the order of the queue, the answer that they always get; null when the provider takes their message. */
  people: (Answer | null)[]
  /** People who get a calendar invitation as well. */
  invited?: number
  /** After so many accepted messages the account gets this answer for all, until minute FIXED_AT or for ever. */
  fault?: Answer & { after: number; isFixed: boolean }
}

const FIXED_AT = 15
/** The longest that a refusal may hold back another person's message, in minutes. */
const HELD_AT_MOST = 3
const MINUTES = [0, 1.1, 2.2, 3.3, 8.5, 14, 16, 46, 77, 108, 139]

function providerOf({ channel, people, fault }: Case, minuteNow: () => number) {
  const arrived: { key: string; at: number }[] = []
  const answerTo = (key: string): Answer | null | undefined => {
    const isDown = fault && arrived.length >= fault.after && !(fault.isFixed && minuteNow() >= FIXED_AT)
    const answer = isDown ? fault : people[Number.parseInt(key, 10)]
    if (!answer) arrived.push({ key, at: minuteNow() })
    return answer
  }
  const mail: MailTransport = {
    close: () => {},
    async send({ subject }) {
      const answer = answerTo(subject)
      return answer ? smtpFailure(answer.step, answer.reply, answer.reply) : { sent: true }
    },
  }
  const vendor = transportOf(async ({ subject }) => {
    const answer = answerTo(subject)
    if (answer) throw refusedByVendor(verdictIn(ALIYUN, answer.reply), answer.reply)
    return subject
  })
  return { arrived, transport: channel === "mail" ? mail : vendor }
}

function messageTo(channel: SendingChannel, nth: number, kind: string) {
  const subject = `${nth} ${kind}`
  const payload = { eventId, pageOf: readers[nth], name: "王伟", to: `deputy${nth}@example.cn`, phone: phoneOf(nth) }
  return {
    channel,
    kind,
    dedupeKey: subject,
    round: "round",
    orderKey: kind === "calendar" ? subject : undefined,
    payload: { ...payload, ...plainMail(subject, "王伟：\n\n会场调整"), short: "会场调整" },
  }
}

/** Queues the messages, and lets the server's pump run at each of these minutes. `meanwhile` runs before each. */
async function play(given: Case, minutes = MINUTES, meanwhile?: (later: number) => Promise<unknown>) {
  const { channel, connections, people, invited = 0 } = given
  await emptyChannels()
  await db().handMessage.deleteMany()
  const messages = [
    ...firstPeople(people.length).map((nth) => messageTo(channel, nth, "test")),
    ...firstPeople(Math.min(invited, people.length)).map((nth) => messageTo(channel, nth, "calendar")),
  ]
  await enqueue(db(), messages, minute(0))
  let [later, ticks] = [0, 0]
  const clock = (): Date => new Date(minute(later).getTime() + ticks++)
  const { arrived, transport } = providerOf(given, () => later)
  for (later of minutes) {
    ticks = 0
    await meanwhile?.(later)
    await drainChannel(channel, { settings: channelSettings.parse({ connections }), transport }, clock)
  }
  const listed = await handMessages(db(), stillWaits(clock()), clock())
  const toBeTold = listed.map(({ participationId }) => readers.indexOf(participationId)).sort((a, b) => a - b)
  return { keys: messages.map(({ dedupeKey }) => dedupeKey), arrived, toBeTold }
}

async function expectNobodyLost(given: Case): Promise<void> {
  const { people, fault } = given
  const { keys, arrived, toBeTold } = await play(given)
  const got = arrived.map(({ key }) => key)
  const acceptable = keys.filter((key) => !people[Number.parseInt(key, 10)])
  if (fault && !fault.isFixed) expect(new Set(got).size).toBe(Math.min(acceptable.length, fault.after))
  else expect(got.toSorted()).toEqual(acceptable.toSorted())
  expect(got).toHaveLength(new Set(got).size)
  expect(toBeTold).toEqual(firstPeople(people.length).filter((nth) => !got.includes(`${nth} test`)))
  if (!fault) expect(arrived.filter(({ at }) => at > HELD_AT_MOST)).toEqual([])
}

const RELAY = "550 5.7.54 SMTP; Unable to relay recipient in non-accepted domain"
const NO_USER = "550 5.1.1 User unknown"
/** Each is drawn as a fault of the account and as a fault of one recipient, so half of the time its words mislead. */
const KNOWN_REPLIES = [
  RELAY,
  "550 Mailbox not found",
  "552 5.2.2 Mailbox full",
  "554 5.2.2 mailbox full; STOREDRV.Submission.Exception:QuotaExceededException",
  "554 5.2.0 STOREDRV.Submission.Exception:OutboundSpamException",
  "554 DT:SPM",
  "450 4.2.1 Peak SMTP relay limit exceeded for customer",
  "450 Greylisted",
  "421 4.7.0 IP not in whitelist for RCPT domain, closing connection",
  "432 4.3.2 Concurrent connections limit exceeded",
  "550 5.4.5 Daily user sending limit exceeded",
  "550 5.7.30 Basic authentication is not supported for Client Submission",
]
const smtpReply = fc.oneof(
  fc.constantFrom(...KNOWN_REPLIES),
  fc.tuple(fc.integer({ min: 400, max: 559 }), fc.lorem({ maxCount: 3 })).map((parts) => parts.join(" ")),
)
const vendorCode = fc.constantFrom("isv.OF_TOMORROW", "isv.AMOUNT_NOT_ENOUGH", "isv.TEMPLATE_MISSING_PARAMETERS")

const answers = (reply: fc.Arbitrary<string>, ...steps: string[]): fc.Arbitrary<Answer> =>
  fc.record({ step: fc.constantFrom(...steps), reply })

/** Refused people at the head of the queue, then a mixture, or nobody else. */
function cases(channel: SendingChannel, ofPerson: fc.Arbitrary<Answer>, ofAccount: fc.Arbitrary<Answer>) {
  const some = <T>(one: fc.Arbitrary<T>) => fc.array(one, { maxLength: channel === "mail" ? 12 : 5, size: "max" })
  const rest = fc.oneof({ weight: 4, arbitrary: some(fc.option(ofPerson, { freq: 2 })) }, fc.constant([]))
  const fault = fc.tuple(ofAccount, fc.record({ after: fc.nat(6), isFixed: fc.boolean() }))
  return fc.record<Case>({
    channel: fc.constant(channel),
    connections: fc.constantFrom(1, 4),
    people: fc.tuple(some(ofPerson), rest).map(([head, tail]) => [...head, ...tail]),
    invited: fc.nat(channel === "mail" ? 8 : 0),
    fault: fc.oneof(
      fc.constant(undefined),
      fault.map(([answer, when]) => ({ ...answer, ...when })),
    ),
  })
}

const refused = (count: number, reply: string, step = "RCPT TO"): Answer[] => Array(count).fill({ step, reply })
const taken = (count: number): null[] => Array(count).fill(null)
const byMail = (people: Case["people"], fault?: Case["fault"]): Case => ({
  channel: "mail",
  connections: 1,
  people,
  fault,
})
const forAll = (step: string, reply: string, isFixed = true) => ({ step, reply, after: 0, isFixed })
const STEPS = ["CONN", "AUTH PLAIN", "MAIL FROM", "RCPT TO", "DATA"]

it("whatever a mail server answers, each mail that it would accept arrives once, and the others are to be told", async () => {
  const ofPerson = answers(fc.oneof({ weight: 5, arbitrary: smtpReply }, fc.constant(NO_USER)), "RCPT TO", "DATA")
  const examples: [Case][] = [
    [byMail([...refused(25, RELAY), ...taken(5)])],
    [byMail(refused(12, RELAY))],
    [byMail(taken(19), forAll("RCPT TO", NO_USER))],
    [byMail(taken(2), forAll("DATA", "552 5.2.2 Mailbox full"))],
    ...STEPS.map((step): [Case] => [byMail(taken(4), forAll(step, "550 Nein", false))]),
  ]
  await fc.assert(fc.asyncProperty(cases("mail", ofPerson, answers(smtpReply, ...STEPS)), expectNobodyLost), {
    seed: 7,
    numRuns: rounds(24, 400),
    examples,
    endOnFailure: true,
  })
}, 600_000)

it.each(["sms", "feishu"] as const)(
  "the same holds for the codes of %s",
  async (channel) => {
    const answer = answers(vendorCode, "")
    await fc.assert(fc.asyncProperty(cases(channel, answer, answer), expectNobodyLost), {
      seed: 8,
      numRuns: rounds(4, 100),
      endOnFailure: true,
    })
  },
  600_000,
)

it.each([
  ["one at the head", [...refused(1, RELAY), ...taken(5)]],
  ["one at the end", [...taken(5), ...refused(1, RELAY)]],
  ["many at the head", [...refused(12, RELAY), ...taken(5)]],
])("recipients who are refused among accepted ones leave the channel on: %s", async (_, people) => {
  const { toBeTold } = await play(byMail(people), [0, 1.1, 2.2])
  expect([(await tally("mail")).sent, toBeTold.length, await downFor("mail")]).toEqual([5, people.length - 5, null])
})

it("refused mails that look like a fault of the account fail alone once a later mail is accepted", {
  tags: "ci",
}, async () => {
  const people: Case["people"] = refused(4, RELAY)
  const causes: (string | null)[] = []
  const { arrived } = await play(byMail(people), [0, 2, 3.1], async (later) => {
    causes.push(await downFor("mail"))
    if (later === 2) await enqueue(db(), [messageTo("mail", 4, "test")], minute(2))
  })
  expect([causes, arrived]).toEqual([[null, `permission: ${RELAY}`, null], [{ key: "4 test", at: 2 }]])
  expect([await tally("mail"), await downFor("mail")]).toEqual([{ failed: 4, sent: 1 }, null])
})

it("a quota with unknown words that runs out again and again fails nobody", async () => {
  const fault = { step: "RCPT TO", reply: "550 Heute nichts mehr", after: 0, isFixed: false }
  const { arrived } = await play(byMail(taken(24), fault), [0, 2, 60, 62, 120, 122, 180], async (later) => {
    if (later % 60 === 0) fault.after += 6
  })
  expect([arrived.length, await tally("mail")]).toEqual([24, { sent: 24 }])
})

it("many mails to one refused address are no sign of a fault of the account", async () => {
  await play(byMail(refused(1, "550 Nein")), [0, 0.1, 0.2, 0.3], (later) =>
    enqueue(db(), [messageTo("mail", 0, `more ${later}`)], minute(later)),
  )
  expect(await downFor("mail")).toBeNull()
})
