import { useTranslations } from "next-intl"
import { boxAround, cornersOf } from "@/lib/core/venues/rules/floor-plan/turn"
import { outlinePath } from "@/lib/core/venues/rules/outline"
import type { HallFixture, HallTable, HallZone } from "@/lib/core/venues/schema"
import { nameLines, visualLength } from "./name-lines"
import { px, py, UNIT_X, UNIT_Y, UNITS } from "./scale"

/** The font size at which a text fits a width, in drawing units. */
const sizeToFit = (text: string, width: number, largest: number): number =>
  Math.min(largest, width / Math.max(1, visualLength(text)))

/** Tables under the chairs, with their number and name. The main table is red. */
export function HallTables({ tables }: { tables: readonly HallTable[] }) {
  return tables.map((table) => {
    const { id, label, name, shape, main, x, y, width } = table
    const room = width * UNIT_X - 12
    const lines = !name
      ? []
      : shape === "round" && name.includes(" ") && sizeToFit(name, room, 10) < 10
        ? nameLines(name)
        : [name]
    const top = py(y) + 5 - lines.length * 5.5
    return (
      <g key={id} textAnchor="middle" fill={main ? "#8f1e18" : "#5b564d"}>
        <path d={outlinePath(table, UNITS)} fill={main ? "#f7e9e6" : "#f3efe6"} stroke={main ? "#b3261e" : "#cfc8ba"} />
        {label ? (
          <text x={px(x)} y={top} fontSize={sizeToFit(label, room, 14)}>
            {label}
          </text>
        ) : null}
        {lines.map((line, at) => (
          // biome-ignore lint/suspicious/noArrayIndexKey: a line is its place
          <text key={at} x={px(x)} y={top + 11 * (at + 1)} fontSize={sizeToFit(line, room, 10)}>
            {line}
          </text>
        ))}
      </g>
    )
  })
}

/** A stage without seats, and labelled areas such as a dance floor. */
export function HallZones({ zones }: { zones: readonly HallZone[] }) {
  return zones.map((zone, index) => {
    const { left, right } = boxAround(cornersOf(zone))
    const look =
      zone.kind === "stage"
        ? { fill: "#f7e9e6", stroke: "#d9a8a2" }
        : { fill: "#faf8f3", stroke: "#b9b2a4", strokeDasharray: "5 3" }
    return (
      // biome-ignore lint/suspicious/noArrayIndexKey: zones have no identity of their own
      <g key={index}>
        <path d={outlinePath(zone, UNITS)} {...look} />
        <text
          x={px(zone.x)}
          y={py(zone.y) + 4}
          textAnchor="middle"
          fontSize={sizeToFit(zone.name, px(right - left), 13)}
          fill="#5b564d"
        >
          {zone.name}
        </text>
      </g>
    )
  })
}

const LOOKS: Record<HallFixture["kind"], { fill: string; stroke: string; ink: string }> = {
  ballotBox: { fill: "#b3261e", stroke: "#8f1e18", ink: "#8f1e18" },
  pillar: { fill: "#8c867a", stroke: "#5b564d", ink: "#5b564d" },
  mixingDesk: { fill: "#e7e2d7", stroke: "#8c867a", ink: "#5b564d" },
  screen: { fill: "#d9e3ec", stroke: "#2b5b84", ink: "#2b5b84" },
  lectern: { fill: "#ffffff", stroke: "#b3261e", ink: "#b3261e" },
  flagStand: { fill: "#f4e0b8", stroke: "#9a6400", ink: "#6b4600" },
  camera: { fill: "#e7e2d7", stroke: "#5b564d", ink: "#5b564d" },
}

/** Ballot boxes, pillars, desks and screens, drawn to size with a label. */
export function HallFixtures({ fixtures, chosen }: { fixtures: readonly HallFixture[]; chosen?: number | undefined }) {
  const t = useTranslations("venues")
  return fixtures.map((fixture, index) => {
    const { kind, name, area, x, y } = fixture
    const box = boxAround(cornersOf(kind === "pillar" ? { ...fixture, angle: 0 } : fixture))
    const look = LOOKS[kind]
    const w = (box.right - box.left) * UNIT_X
    const h = (box.bottom - box.top) * UNIT_Y
    const text = name || t(`fixtures.${kind}`)
    const inside = w > text.length * 9 + 4 && h > 12
    return (
      <g
        // biome-ignore lint/suspicious/noArrayIndexKey: fixtures have no identity of their own
        key={`${area}/${index}`}
      >
        {kind === "pillar" ? (
          <ellipse cx={px(x)} cy={py(y)} rx={w / 2} ry={h / 2} fill={look.fill} stroke={look.stroke} />
        ) : (
          <path
            d={outlinePath(fixture, UNITS)}
            fill={look.fill}
            fillOpacity={kind === "ballotBox" ? 0.85 : 1}
            stroke={look.stroke}
          />
        )}
        {kind === "pillar" && !name ? null : (
          <text
            x={px(x)}
            y={inside ? py(y) + 3.5 : py(y) + h / 2 + 9}
            textAnchor="middle"
            fontSize="9"
            fill={inside && kind === "ballotBox" ? "#ffffff" : look.ink}
          >
            {text}
          </text>
        )}
        {index === chosen ? (
          <rect
            x={px(x) - w / 2 - 4}
            y={py(y) - h / 2 - 4}
            width={w + 8}
            height={h + 8}
            rx="4"
            fill="none"
            stroke="#2b5b84"
            strokeWidth="1.6"
            strokeDasharray="3 2"
          />
        ) : null}
      </g>
    )
  })
}
