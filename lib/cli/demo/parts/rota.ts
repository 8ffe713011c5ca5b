import { addMinutes } from "date-fns"
import { DEFAULT_ZONE, dayOf, timeOf } from "@/lib/kernel/zoned"
import { db } from "@/lib/platform/db"
import { addHelpers } from "@/lib/session/shifts/store/helpers"
import { must } from "../must"
import { type DemoOffice, listedIn } from "../office"
import { type DemoShift, planDemoRota } from "../steps/rota"

const HELPERS = 9
/** The code of the opening plenary. */
const OPENING = "4"

const DESK = { post: "报到处", place: "云溪宾馆大厅", instructions: "核对身份证，发放代表证和房卡。" }
const USHERS = { post: "会场引导", instructions: "按座区图引导代表入座。" }
const PAPERS = { post: "材料分发", place: "材料室", instructions: "按代表团清点，请联络员签收。" }

/** Staff who are not on the duty roster work at the reception desk, in the hall and with the papers. */
export async function sessionRota({ organiser, now, session: { eventId, firstDay } }: DemoOffice): Promise<void> {
  const onDuty = await db().dutyMember.findMany({ where: { participation: { eventId } } })
  const helpers = (await listedIn(eventId, "STAFF"))
    .filter(({ id }) => onDuty.every(({ participationId }) => participationId !== id))
    .slice(-HELPERS)
  must("helpers", await addHelpers(organiser, { eventId, personIds: helpers.map(({ id }) => id), lines: "" }, now))

  const opening = await db().meeting.findFirstOrThrow({ where: { eventId, code: OPENING } })
  const local = (instant: Date | null, minutes: number): string => {
    const moved = addMinutes(must("the opening's hours", instant ?? undefined), minutes)
    return `${dayOf(moved, DEFAULT_ZONE)}T${timeOf(moved, DEFAULT_ZONE)}`
  }
  const hours = (from: string, to: string): Pick<DemoShift, "from" | "to"> => ({
    from: `${firstDay}T${from}`,
    to: `${firstDay}T${to}`,
  })
  const shifts: DemoShift[] = [
    { ...DESK, ...hours("08:00", "11:00"), holders: [0, 1, 6] },
    { ...DESK, ...hours("11:00", "14:00"), holders: [2, 7], openPlaces: 1 },
    { ...PAPERS, ...hours("14:00", "17:00"), holders: [3, 4], problem: "材料室锁着，我没有钥匙。" },
    {
      ...USHERS,
      from: local(opening.startsAt, -40),
      to: local(opening.endsAt, 15),
      follows: OPENING,
      holders: [0, 2, 5, 8],
    },
  ]
  await planDemoRota(organiser, { eventId, helpers, shifts }, now)
}
