/**
 * Seats, buses, beds and meals follow no more than so many who change delegation together. Each further person makes the search for
 * seats slower, and has the whole event read again.
 */
export const REGROUPED_SINGLY = 20
