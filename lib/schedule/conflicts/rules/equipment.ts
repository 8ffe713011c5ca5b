const plain = (words: string): string => words.trim().toLowerCase()

/**
 * The wanted equipment that a room lacks. A room's entry may say more than was asked for: "投影仪（两台）" satisfies
 * 投影仪.
 */
export function missingEquipment(equipment: readonly string[], wanted: readonly string[]): string[] {
  const there = equipment.map(plain)
  return wanted.filter((needed) => plain(needed) !== "" && !there.some((thing) => thing.includes(plain(needed))))
}
