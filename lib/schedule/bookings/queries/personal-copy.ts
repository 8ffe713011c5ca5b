import type { PersonalCopy } from "@/lib/core/contracts/personal-copy"
import { db } from "@/lib/platform/db"

export const personalCopy: PersonalCopy = {
  BookingPerson: async ({ personId, t, stamp }) => {
    const bookings = await db().booking.findMany({
      where: { people: { some: { personId } } },
      orderBy: { startsAt: "asc" },
    })
    return bookings.map(({ startsAt, title }) => [t("sections.bookings"), stamp(startsAt), title])
  },
}
