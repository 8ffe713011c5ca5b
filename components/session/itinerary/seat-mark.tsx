import type { SeatMark as Mark } from "@/lib/session/itineraries/rules/mini-map"

type Props = {
  drawing: string
  mark: Mark
  /** Corners of the way from the door, in per cent of the drawing. */
  way?: readonly (readonly [left: number, top: number])[]
}

/** The drawing of the hall, cached by the browser, with the person's own seat marked. Needs no script. */
export function SeatMark({ drawing, mark, way = [] }: Props) {
  return (
    <span className="relative block w-full" style={{ printColorAdjust: "exact" }}>
      {/* biome-ignore lint/performance/noImgElement: a drawing of our own, already as small as can be */}
      <img src={drawing} alt="" width={300} height={Math.round(300 * mark.ratio)} className="block h-auto w-full" />
      {mark.stage ? (
        <span
          aria-hidden="true"
          className="absolute block w-full text-center text-[0.8em] text-seal-dark leading-none"
          style={{ left: 0, top: `${mark.stage.top}%`, bottom: 0, marginTop: "-0.5em" }}
        >
          {/* Stays at the edge of the view that faces the stage. */}
          <span
            style={{
              position: "sticky",
              display: "inline-block",
              top: 0,
              left: 0,
              right: 0,
              padding: "0.2em 0.5em",
              background: "#f3d6d2",
            }}
          >
            {mark.stage.name}
          </span>
        </span>
      ) : null}
      {way.length > 0 ? (
        <svg
          aria-hidden="true"
          viewBox="0 0 100 100"
          preserveAspectRatio="none"
          className="absolute inset-0 h-full w-full"
          style={{ overflow: "visible" }}
        >
          <polyline
            points={way.map((corner) => corner.join(",")).join(" ")}
            fill="none"
            stroke="#b3261e"
            strokeWidth="3"
            strokeDasharray="8 5"
            strokeLinejoin="round"
            vectorEffect="non-scaling-stroke"
          />
        </svg>
      ) : null}
      <span
        id="me"
        className="absolute block rounded-full bg-paper"
        style={{
          left: `${mark.left}%`,
          top: `${mark.top}%`,
          width: "1.5em",
          height: "1.5em",
          margin: "-0.75em 0 0 -0.75em",
          border: "3px solid #b3261e",
          // On the large plan, #me comes into view in the middle, with the seats around it.
          scrollMargin: "30vh 140px",
        }}
      />
      <span
        className="absolute block bg-seal"
        style={{ left: `${mark.left}%`, top: `${mark.top}%`, width: 6, height: 6, margin: "-3px 0 0 -3px" }}
      />
    </span>
  )
}
