/** Buses, beds and meals read the whole event for each person. They follow no more than so many who change delegation in one version. */
export const REGROUPED_SINGLY = 20

/** When more than so many change delegation with one save, the seats do not follow: the hall is better arranged anew. */
export const RESEATED_TOGETHER = 50
