import { isAlphabetic } from "@/lib/core/names/rules/latin-names"
import type { Seat } from "@/lib/core/venues/schema"
import type { Detail } from "./detail"
import { nameLines, visualLength } from "./name-lines"
import { NUMBER_FONT, px, py, SEAT_FONT, SEAT_HEIGHT, SEAT_WIDTH } from "./scale"
import type { SeatLook } from "./seat-look"

const SURNAME_FONT = 14
/** Names in letters are longer than Chinese ones, so they are set smaller instead of being squeezed. */
const ALPHABETIC_FONT = 6.4
/** Letters. A longer line would be too small to read, and is cut off. */
const LONGEST_LINE = 12
const SMALL = 5.4
/** Red that can be read on the colour of every delegation. */
const PROBLEM = "#8f1e18"

/** The height that `SeatText` covers around the middle of its seat. */
export function textHeight(look: SeatLook | undefined, detail: Detail): number {
  const name = look?.text
  if (detail === "blocks" || (!name && detail === "surname")) return 0
  if (!name) return NUMBER_FONT + 1
  if (detail === "surname") return SURNAME_FONT + 1
  if (isAlphabetic(name) && name.includes(" ")) return ALPHABETIC_FONT * 2.4
  return detail === "name" && nameLines(name).length === 1 ? SEAT_FONT + 3 : SEAT_HEIGHT - 2
}

/** The text on a seat at one level of detail. */
export function SeatText({
  seat,
  look,
  detail,
  ink,
}: {
  seat: Seat
  look: SeatLook | undefined
  detail: Detail
  ink: string
}) {
  if (detail === "blocks") return null
  const x = px(seat.x)
  const y = py(seat.y)
  const name = look?.text
  if (!name) {
    if (seat.blocked || detail === "surname") return null
    const size = detail === "name" ? SEAT_FONT : NUMBER_FONT
    return <Line x={x} y={y + size * 0.36} size={size} fill={ink} text={seat.label} />
  }
  const fill = look.emphasis === "problem" ? PROBLEM : ink
  if (detail === "surname")
    return <Line x={x} y={y + SURNAME_FONT * 0.36} size={SURNAME_FONT} fill={fill} text={[...name][0] ?? ""} />
  if (isAlphabetic(name) && name.includes(" "))
    return nameLines(name).map((whole, line) => {
      const text = whole.trim().length > LONGEST_LINE ? `${whole.slice(0, LONGEST_LINE - 2)}…` : whole
      const size = Math.min(ALPHABETIC_FONT, (SEAT_WIDTH - 2) / visualLength(text.trim()))
      const baseline = y + ALPHABETIC_FONT * (line * 1.1 - 0.2)
      return <Line key={baseline} x={x} y={baseline} size={size} fill={fill} text={text} />
    })
  if (detail === "name") {
    const [first = "", second] = nameLines(name)
    if (second === undefined) return <Line x={x} y={y + SEAT_FONT * 0.36} size={SEAT_FONT} fill={fill} text={first} />
    return (
      <>
        <Line x={x} y={y - SEAT_FONT * 0.14} size={SEAT_FONT} fill={fill} text={first} />
        <Line x={x} y={y + SEAT_FONT * 0.86} size={SEAT_FONT} fill={fill} text={second} />
      </>
    )
  }
  return (
    <>
      <Line x={x} y={y + 0.8} size={SEAT_FONT} fill={fill} text={name} />
      <Line x={x} y={y + 8.4} size={SMALL} fill={fill} text={look.note ? `${seat.label} ${look.note}` : seat.label} />
    </>
  )
}

function Line({ x, y, size, fill, text }: { x: number; y: number; size: number; fill: string; text: string }) {
  const narrowed = visualLength(text) * size > SEAT_WIDTH - 1
  return (
    <text
      x={x}
      y={y}
      textAnchor="middle"
      fontSize={size}
      fill={fill}
      {...(narrowed ? { textLength: SEAT_WIDTH - 2, lengthAdjust: "spacingAndGlyphs" } : {})}
    >
      {text}
    </text>
  )
}
