/** The width of a drawing and the offset of its upper left corner in its frame, in pixels. */
export type View = { width: number; x: number; y: number }
/** The frame, in pixels. */
export type Frame = { width: number; height: number }
/** A point or a part of the drawing, in fractions of its width and height. */
export type Spot = { x: number; y: number }
export type ViewBounds = { left: number; top: number; right: number; bottom: number }
/** `ratio` = height / width; `natural` = its width in pixels at 100 %. */
export type Drawing = { ratio: number; natural: number }

export const WHOLE: ViewBounds = { left: 0, top: 0, right: 1, bottom: 1 }

const LEAST = 160
const MOST = 3
const LEAST_FITTED = 120
const READABLE = 1.1
/** In frames narrower than this, a wide hall is placed at the top, which leaves room below for the hand. */
const NARROW = 500
/** The distance to the frame's edge for a seat reached by keyboard, in pixels. */
const EDGE = 40
/** Pixels per animation frame while dragging near an edge. */
const PACE = 9

/** The view in which this part of the drawing fills the frame. */
export function fitted({ left, top, right, bottom }: ViewBounds, frame: Frame, { ratio }: Drawing): View {
  const room = Math.min(frame.width / (right - left), frame.height / ((bottom - top) * ratio))
  const width = Math.max(LEAST_FITTED, room)
  const y = frame.width < NARROW ? 8 - top * width * ratio : frame.height / 2 - ((top + bottom) / 2) * width * ratio
  return { width, x: frame.width / 2 - ((left + right) / 2) * width, y }
}

/**
 * Zooms the drawing, between the minimum and three times its natural width. The point `at` (pixels of the frame) stays
 * in place.
 */
export function zoomedTo(view: View, wanted: number, at: Spot, { natural }: Drawing): View {
  const width = Math.min(natural * MOST, Math.max(LEAST, wanted))
  const by = width / view.width
  return { width, x: at.x - (at.x - view.x) * by, y: at.y - (at.y - view.y) * by }
}

/** Brings a point to the middle at a readable size. */
export function brought(view: View, spot: Spot, frame: Frame, { ratio, natural }: Drawing): View {
  const width = Math.max(view.width, Math.min(natural * READABLE, frame.width * 3))
  return { width, x: frame.width / 2 - spot.x * width, y: frame.height / 2 - spot.y * width * ratio }
}

/** Moves the drawing just enough to show a point. Returns the same view if it is visible already. */
export function revealed(view: View, spot: Spot, frame: Frame, { ratio }: Drawing): View {
  const inside = (at: number, size: number): number => (at < EDGE ? EDGE - at : at > size - EDGE ? size - EDGE - at : 0)
  const right = inside(view.x + spot.x * view.width, frame.width)
  const down = inside(view.y + spot.y * view.width * ratio, frame.height)
  return right === 0 && down === 0 ? view : { ...view, x: view.x + right, y: view.y + down }
}

/** How far (pixels) the drawing scrolls while something is held `at` (pixels of the frame) near an edge. */
export function pulled(at: Spot, frame: Frame): Spot {
  if (at.x <= 0 || at.x >= frame.width || at.y <= 0 || at.y >= frame.height) return { x: 0, y: 0 }
  const step = (place: number, size: number): number => (place < EDGE ? PACE : place > size - EDGE ? -PACE : 0)
  return { x: step(at.x, frame.width), y: step(at.y, frame.height) }
}
