import type { Erasure } from "@/lib/core/contracts/erasure"

/** A veteran's home, and where a round has called on them instead. Those who stay on the roll keep their addresses and areas. */
export const erasure: Erasure = {
  homes: async (tx, { personId }) => {
    const veterans = await tx.veteran.findMany({ select: { personId: true, address: true, area: true } })
    const stops = await tx.roundStop.findMany({
      where: { address: { not: "" } },
      select: { personId: true, address: true },
    })
    const all = [...veterans, ...stops]
    return {
      own: all.filter((row) => row.personId === personId).map(({ address }) => address),
      others: [
        ...all.filter((row) => row.personId !== personId).map(({ address }) => address),
        ...veterans.filter((row) => row.personId !== personId).map(({ area }) => area),
      ],
    }
  },
}
