import { clockText } from "@/lib/kernel/day-minutes"
import { fromMinutes } from "@/lib/kernel/interval"
import { dayOf, timeOf, type Zone } from "@/lib/kernel/zoned"
import type { CarRequest, Payer, RequestForm, Rider } from "../schema/request"
import type { ReadLine } from "./line"

/** What the form of a request opens with. */
export type GivenRequest = Partial<Omit<RequestForm, "riderIds">> & { readonly riders: readonly Rider[] }

const payerText = (payer: Payer | null): string => (payer ? `${payer.kind}:${payer.id}` : "")

/** The payer that a form has chosen; undefined when it names none that can be. */
export function payerOf(text: string, [first]: readonly string[]): Payer | null | undefined {
  if (text === "") return null
  if (text === "rider") return first ? { kind: "person", id: first } : null
  const [kind, id] = text.split(":")
  return id && (kind === "person" || kind === "unit" || kind === "event") ? { kind, id } : undefined
}

/** The days and times of a form, from minutes since the epoch. */
export function timeFields(at: number, backAt: number | null, zone: Zone) {
  const day = dayOf(fromMinutes(at), zone)
  const backDay = backAt === null ? day : dayOf(fromMinutes(backAt), zone)
  const backTime = backAt === null ? "" : timeOf(fromMinutes(backAt), zone)
  return { day, time: timeOf(fromMinutes(at), zone), backDay: backDay === day ? "" : backDay, backTime }
}

export function formOfRequest(request: CarRequest, zone: Zone): GivenRequest {
  const { id, revision, riders, payer, fromId, toId, shape, purpose, groupName, groupCount, contact, alone } = request
  const chosenPayer = payer?.kind === "person" && payer.id === request.riderIds[0] ? "rider" : payerText(payer)
  return {
    ...timeFields(request.at, request.backAt, zone),
    requestId: id,
    revision,
    riders,
    fromId,
    toId,
    shape,
    timeIs: request.arrive ? "arrive" : "leave",
    purpose,
    groupName,
    groupCount,
    contact,
    alone,
    essential: request.essential,
    holidayReason: request.holidayReason,
    payer: request.payerIsOpen ? "usual" : chosenPayer,
  }
}

export function formOfLine(
  { out, back, arrive, riderIds, doubts, ...line }: ReadLine,
  people: readonly Rider[],
): GivenRequest {
  return {
    ...line,
    origin: "line",
    toName:
      line.toId === ""
        ? (doubts
            .filter(({ code }) => code === "unknownPlace")
            .pop()
            ?.words.slice(0, 60) ?? "")
        : "",
    riders: riderIds.flatMap((id) => people.filter(({ personId }) => personId === id)),
    time: out ? clockText(out.minute) : "",
    timeIs: arrive ? "arrive" : "leave",
    backDay: back && back.day !== out?.day ? back.day : "",
    backTime: back ? clockText(back.minute) : "",
    payer: "usual",
  }
}
