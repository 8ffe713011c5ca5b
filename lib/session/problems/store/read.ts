import { db } from "@/lib/platform/db"

/** These people have had their page open, with the answers that had been given by then. */
export const recordAnswersRead = (participationIds: readonly string[], shownAt: Date): Promise<unknown> =>
  db().problem.updateMany({
    where: { participationId: { in: [...participationIds] }, answeredAt: { lte: shownAt }, answerReadAt: null },
    data: { answerReadAt: shownAt },
  })
