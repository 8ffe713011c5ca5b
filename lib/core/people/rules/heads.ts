import type { Participant } from "../schema"

export type GroupMember = Pick<Participant, "duty" | "groupRole">

/** The role that a duty names. `group_role_of` in the database says the same, when a duty is written. */
export const roleNamedBy = (duty: string): "HEAD" | "DEPUTY_HEAD" | null =>
  /^(代表团)?团长$/u.test(duty) ? "HEAD" : /副团长$/u.test(duty) ? "DEPUTY_HEAD" : null

export const isHead = ({ groupRole, duty }: GroupMember): boolean => (groupRole ?? roleNamedBy(duty)) === "HEAD"
export const isDeputyHead = ({ groupRole, duty }: GroupMember): boolean =>
  (groupRole ?? roleNamedBy(duty)) === "DEPUTY_HEAD"

/** Whether somebody's role was chosen, and cannot be read from their duty. */
export const hasChosenRole = ({ groupRole, duty }: GroupMember): boolean =>
  Boolean(groupRole) && groupRole !== (roleNamedBy(duty) ?? "MEMBER")

/** Whom to telephone first, smaller first: by rank, then heads of delegations, their deputies, and deputies before others. */
export const importanceOf = (person: GroupMember & Pick<Participant, "rank"> & { category: string }): number =>
  person.rank ?? (isHead(person) ? 1e6 : isDeputyHead(person) ? 2e6 : person.category === "DEPUTY" ? 3e6 : 4e6)
