import { GROUP_LOOKS, groupColour } from "@/lib/core/venues/rules/group-colours"
import { blockedPatternId, patternId } from "./palette"

const LOOKS = Array.from({ length: GROUP_LOOKS }, (_, index) => ({ index, ...groupColour(index) }))

/**
 * The patterns of a drawing (or only that of group `only`), once per <svg>.
 */
export function SeatPatterns({ prefix, only }: { prefix: string; only?: number }) {
  return (
    <defs>
      {LOOKS.filter((look) => look.hatched && (only === undefined || look.index === only % GROUP_LOOKS)).map((look) => (
        <pattern
          key={look.index}
          id={patternId(prefix, look.index)}
          width="5"
          height="5"
          patternUnits="userSpaceOnUse"
          patternTransform={`rotate(${look.angle})`}
        >
          <rect width="5" height="5" fill={look.fill} fillOpacity="0.45" />
          <rect width="1.3" height="5" fill={look.line} fillOpacity="0.55" />
        </pattern>
      ))}
      <pattern
        id={blockedPatternId(prefix)}
        width="4"
        height="4"
        patternUnits="userSpaceOnUse"
        patternTransform="rotate(45)"
      >
        <rect width="4" height="4" fill="#ece7dc" />
        <rect width="1.2" height="4" fill="#8c867a" />
      </pattern>
    </defs>
  )
}
