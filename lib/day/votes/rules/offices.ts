import type { ElectionPost } from "../schema/election"

// What the law says of a post, read from its title.
type NamedPost = Pick<ElectionPost, "id" | "office">

const isHigherDeputy = ({ id, office }: NamedPost): boolean => office === "deputy" || id.endsWith("代表")

/**
 * Posts of the congress itself are filled from its deputies: the standing committee (地方组织法 art. 47), special committees
 * (art. 34), and the chair of a township's congress (art. 18). Deputies to a higher congress need be none (选举法 art. 33).
 */
export const isForDeputies = (post: NamedPost): boolean =>
  !isHigherDeputy(post) &&
  !/政府|监察|监委|法院|检察/.test(post.id) &&
  (post.office === "member" || /人大|人民代表大会|常委|常务委员|委员$|^副?(?:主任|主席)$|秘书长/.test(post.id))

/** A chief procurator who was elected still needs approval from above (地方组织法 art. 11, no. 6). */
export const needsApproval = ({ id }: NamedPost): boolean => id.includes("检察长")

/** State officials take the oath on taking office (宪法 art. 27). Deputies are none, and a chief procurator is not yet in office. */
export const takesOath = (post: NamedPost): boolean => !isHigherDeputy(post) && !needsApproval(post)
