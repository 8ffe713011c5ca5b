import type { ParticipantInput } from "@/lib/core/people/schema"
import { BLANK_PERSON } from "@/lib/core/people/schema/fields"
import type { UserActor } from "@/lib/kernel/actor"
import { db } from "@/lib/platform/db"
import { makeUser } from "@/tests/support/users"

export { makeUser }

/** An event with these members. */
export async function makeEvent(...members: { user: UserActor; areas?: string[] }[]): Promise<string> {
  const event = await db().event.create({
    data: { title: "云溪县人民代表大会", shortTitle: "大会", startsOn: "2027-01-12", endsOn: "2027-01-15" },
  })
  await db().eventMember.createMany({
    data: members.map(({ user, areas }) => ({ eventId: event.id, userId: user.id, areas: areas ?? [] })),
  })
  return event.id
}

const { groupName: _, ...blank } = BLANK_PERSON

export const person = (name: string, more: Partial<ParticipantInput> = {}): ParticipantInput => ({
  ...blank,
  groupId: "",
  name,
  ...more,
})
