import { accept, type Outcome, type Refusal, refuse } from "@/lib/kernel/outcome"
import { mayKeepFollowUp, mayReadFollowUp, mayRunFollowUp } from "../policy"
import type { Move } from "../schema/inputs"
import {
  AT_WORK,
  type Helper,
  type Item,
  type ItemState,
  MOVE_KINDS,
  type MoveKind,
  NO_DEADLINE,
  type Party,
  STILL_OPEN,
  type Who,
  type WholeItem,
} from "../schema/item"
import { hasPartIn, isDoer } from "./doers"

const STATES: Readonly<Record<MoveKind, readonly ItemState[]>> = {
  accept: ["assigned"],
  progress: AT_WORK,
  assist: STILL_OPEN,
  askExtension: AT_WORK,
  done: AT_WORK,
  extend: AT_WORK,
  declineExtension: AT_WORK,
  urge: AT_WORK,
  handOver: AT_WORK,
  close: ["done"],
  sendBack: ["done"],
  lookAgain: ["closed"],
  reopen: ["done", "closed", "withdrawn"],
  withdraw: STILL_OPEN,
}
/** Of an item that is answered on another page, only that page makes these steps. */
const OF_ITS_PAGE: readonly MoveKind[] = ["done", "handOver", "withdraw", "assist", "sendBack", "reopen"]
const WITHOUT_TEXT: readonly MoveKind[] = ["accept", "close", "handOver", "urge"]

export const helpersThatAre = (who: Who, { helpers }: Pick<Item, "helpers">): Helper[] =>
  helpers.filter(({ unitId, personId }) => (unitId ? unitId === who.unitId : personId === who.personId))

/** The responsible unit or person. */
const answersFor = (who: Who, { unitId, ownerId }: Pick<Item, "unitId" | "ownerId">): boolean =>
  who.unitId === unitId || (ownerId !== null && who.personId === ownerId)

const hasAsked = (who: Who, { askerId }: Pick<Item, "askerId">): boolean => askerId !== null && who.personId === askerId

/** A link reads the items that its holder answers for, helps with or has asked for. */
export const mayReadItem = (party: Party, who: Who, item: Item): boolean =>
  party.kind === "link"
    ? answersFor(who, item) || hasAsked(who, item) || helpersThatAre(who, item).length > 0
    : mayReadFollowUp(party)

/** The supervisor, and those who stand in for one. Nobody stands in where they are owner or helper. */
export const follows = (party: Party, who: Who, item: Item): boolean =>
  party.kind !== "link" && (who.userId === item.supervisorId || (mayRunFollowUp(party) && !hasPartIn(who, item)))

/** Whether a party may enter a step of this kind, whatever the state of the item. */
export function mayMove(party: Party, who: Who, item: Item, kind: MoveKind): boolean {
  const inOffice = follows(party, who, item) || (party.kind !== "link" && mayKeepFollowUp(party))
  switch (kind) {
    case "accept":
    case "progress":
    case "askExtension":
    case "done":
      return inOffice || answersFor(who, item)
    case "assist":
      return inOffice ? item.helpers.length > 0 : helpersThatAre(who, item).length > 0
    case "extend":
    case "declineExtension":
      return follows(party, who, item) || (hasAsked(who, item) && who.unitId !== item.unitId)
    default:
      return follows(party, who, item)
  }
}

/** Why `mayMove` says no. */
export function moveRefusal(party: Party, who: Who, item: Item, kind: MoveKind): Refusal {
  if (kind === "close") return { code: "item_supervisor_closes", name: item.supervisor }
  const isOwn = party.kind !== "link" && hasPartIn(who, item)
  if (isOwn && kind === "extend") return { code: "item_own_extension" }
  return { code: isOwn && kind === "withdraw" ? "item_own_work" : "not_allowed" }
}

export const isMadeElsewhere = (item: Pick<Item, "answerPath">, kind: MoveKind): boolean =>
  item.answerPath !== "" && OF_ITS_PAGE.includes(kind)

/** What holds for every step, whoever enters it and from wherever. */
export function checkMove(who: Who, item: WholeItem, kind: MoveKind): Outcome<null> {
  if (!STATES[kind].includes(item.state)) return refuse({ code: "item_moved_on", state: item.state })
  if ((kind === "extend" || kind === "askExtension") && item.due === NO_DEADLINE)
    return refuse({ code: "item_standing" })
  if (kind === "declineExtension" && item.askedDue === null) return refuse({ code: "item_no_request" })
  if (kind === "close" && who.userId !== item.supervisorId)
    return refuse({ code: "item_supervisor_closes", name: item.supervisor })
  if (kind === "close" && isDoer(who, item)) return refuse({ code: "item_own_work" })
  if (kind === "extend" && (who.unitId === null || who.personId !== null) && hasPartIn(who, item))
    return refuse({ code: "item_own_extension" })
  return accept(null)
}

/** Whether withdrawing or deleting is offered. `selfApproval`: the office's setting, which lets a stand-in do it. */
export const mayStrikeOut = (party: Party, who: Who, item: WholeItem, selfApproval: boolean): boolean =>
  follows(party, who, item) && !isDoer(who, item) && (selfApproval || who.userId === item.supervisorId)

/** The steps that a party is offered on an item's page. */
export const movesFor = (party: Party, who: Who, item: WholeItem, selfApproval = false): MoveKind[] =>
  MOVE_KINDS.filter(
    (kind) =>
      mayMove(party, who, item, kind) &&
      checkMove(who, item, kind).ok &&
      !isMadeElsewhere(item, kind) &&
      (kind !== "withdraw" || mayStrikeOut(party, who, item, selfApproval)) &&
      !(kind === "reopen" && item.state === "done"),
  )

type Words = Pick<Move, "text" | "evidence" | "reply"> & { readonly files: number }

/** Whether a step has the words and the evidence that its kind needs. */
export function checkWords(kind: MoveKind, { text, evidence, reply, files }: Words): Outcome<null> {
  if (text === "" && !WITHOUT_TEXT.includes(kind)) return refuse({ code: "item_text_needed", input: "text", kind })
  if (kind === "done" && reply === "") return refuse({ code: "item_reply_needed", input: "reply" })
  if (kind === "progress" && evidence === "" && files === 0)
    return refuse({ code: "item_evidence_needed", input: "evidence" })
  return accept(null)
}
