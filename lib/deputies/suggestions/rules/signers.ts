import type { Refusal } from "@/lib/kernel/outcome"
import type { Intake } from "../schema/intake"
import type { Item, MotionCount, Signer } from "../schema/item"

type Signed = Pick<Item, "signers">

export const leadOf = ({ signers }: Signed): Signer | undefined => signers.find(({ position }) => position === 0)

export const coSignersOf = ({ signers }: Signed): Signer[] => signers.filter(({ position }) => position > 0)

/** The first signer, who signs by handing in, and those who have signed with them. */
export const signedBy = ({ signers }: Signed): Signer[] =>
  signers.filter(({ position, answer }) => position === 0 || answer === "signed")

const isPast = (limit: Date | null, now: Date): boolean => limit !== null && now > limit

export const isPastDeadline = ({ motionDeadline }: Intake, now: Date): boolean => isPast(motionDeadline, now)

/** Whether deputies can hand anything in. */
export const takesItems = ({ eventId, bodyId, closesAt }: Intake, now: Date): boolean =>
  (eventId ?? bodyId) !== null && !isPast(closesAt, now)

/** Motions are brought in a session, until its deadline. */
export const takesMotions = (intake: Intake, now: Date): boolean =>
  intake.kind === "session" && takesItems(intake, now) && !isPastDeadline(intake, now)

/** The instant at which the signers of a motion must be in office: now, and from the deadline on that. */
export const countedAt = ({ motionDeadline }: Intake, now: Date): Date =>
  motionDeadline && now > motionDeadline ? motionDeadline : now

/** `inOffice`: the persons who hold their mandate at `countedAt`; null where no list of deputies is known. */
export function countMotion(
  item: Pick<Item, "signers" | "intake" | "handedInAt">,
  inOffice: ReadonlySet<string> | null,
  now: Date,
): MotionCount {
  const { intake, handedInAt } = item
  const isLate = handedInAt !== null && isPastDeadline(intake, handedInAt)
  const inTime = signedBy(item).filter(({ answeredAt }) => isLate || !answeredAt || !isPastDeadline(intake, answeredAt))
  const ended = inTime.filter(({ personId }) => inOffice !== null && !(personId && inOffice.has(personId)))
  return {
    valid: inTime.length - ended.length,
    needed: intake.signersNeeded,
    ended: ended.map(({ name }) => name),
    isLate,
    isFinal: isPastDeadline(intake, now),
  }
}

export const fallsShort = ({ valid, needed, isLate }: MotionCount): boolean => isLate || valid < needed

/** Why a motion cannot go on as one; null when it can. */
export function countFault(title: string, { valid, needed, isLate }: MotionCount): Refusal | null {
  if (isLate) return { code: "motion_was_late", title }
  return valid < needed ? { code: "motion_falls_short", title, valid, needed } : null
}

/** Whether co-signers can still sign, or take their signature back. */
export function isOpenToSign({ kind, state, intake }: Item, now: Date): boolean {
  if (state === "withdrawn" || state === "handedOver") return false
  return kind === "motion" ? !isPastDeadline(intake, now) : state !== "accepted"
}
