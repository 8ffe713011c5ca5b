#import "page.typ": *
#let draw(data) = [
#let head = data.head
#let mm(n) = n * 1mm
#let blue = rgb("#2b5b84")

// Dark marks on the strip at the left of a seat: they stay apart in black and white and never lie under a name.
#let pattern(kind, colour) = {
  let s = 1.2mm
  let stroke = 0.28mm + colour
  if kind == "plain" { colour } else if kind == "hatch" {
    tiling(size: (s, s), {
      place(line(start: (0%, 100%), end: (100%, 0%), stroke: stroke))
      place(line(start: (-50%, 50%), end: (50%, -50%), stroke: stroke))
      place(line(start: (50%, 150%), end: (150%, 50%), stroke: stroke))
    })
  } else if kind == "back" {
    tiling(size: (s, s), {
      place(line(start: (0%, 0%), end: (100%, 100%), stroke: stroke))
      place(line(start: (-50%, 50%), end: (50%, 150%), stroke: stroke))
      place(line(start: (50%, -50%), end: (150%, 50%), stroke: stroke))
    })
  } else if kind == "dots" {
    tiling(size: (s, s), place(dx: 0.25 * s, dy: 0.25 * s, circle(radius: 0.26 * s, fill: colour)))
  } else if kind == "cross" {
    tiling(size: (s, s), {
      place(line(start: (50%, 0%), end: (50%, 100%), stroke: stroke))
      place(line(start: (0%, 50%), end: (100%, 50%), stroke: stroke))
    })
  } else if kind == "check" {
    tiling(size: (s, s), {
      place(rect(width: 50%, height: 50%, fill: colour))
      place(dx: 0.5 * s, dy: 0.5 * s, rect(width: 50%, height: 50%, fill: colour))
    })
  } else if kind == "posts" {
    tiling(size: (0.7mm, s), place(line(start: (50%, 0%), end: (50%, 100%), stroke: 0.32mm + colour)))
  } else if kind == "open" { white } else {
    tiling(size: (s, s), place(line(start: (0%, 50%), end: (100%, 50%), stroke: 0.45mm + colour)))
  }
}
#let looks = data.looks.map(look => (
  fill: rgb(look.fill),
  line: rgb(look.line),
  ink: rgb(look.ink),
  strip: pattern(look.pattern, rgb(look.ink)),
  outline: 0.4pt + rgb(look.line),
  edge: if look.pattern == "open" { 0.3pt + rgb(look.ink) },
  rest: look,
))

#let grey = 0.4pt + rgb("#a8a193")
#let labelled = data.labelSize > 0
#let big = data.paper != "a4"
#let tiled = data.tiles.len() > 1

// Everything is placed by its own corner, without boxes inside boxes: a chart has thousands of seats. Turned ones get a box.
#let seat(s, x, y) = {
  let (w, h) = (mm(s.w), mm(s.h))
  let look = if s.look >= 0 { looks.at(s.look) }
  let outline = if s.accessible { 1pt + blue } else if look == none { 0.25pt + rgb("#b9b2a4") } else { look.outline }
  place(dx: x, dy: y, rect(width: w, height: h, radius: 0.5mm, stroke: outline, fill: if look == none { white } else { look.fill }))
  if look != none {
    place(dx: x, dy: y, rect(width: 0.1 * w, height: h, radius: (left: 0.5mm), fill: look.strip, stroke: look.edge))
  }
  if s.blocked {
    place(dx: x, dy: y, line(start: (0pt, h), end: (w, 0pt), stroke: grey))
    place(dx: x, dy: y, line(end: (w, h), stroke: grey))
  }
  let (left, room) = if look == none { (x, w) } else { (x + 0.1 * w, 0.9 * w) }
  let number = text(size: data.labelSize * 1pt, fill: soft, s.label)
  let set-name = if s.name != "" {
    // Most names are one line of Chinese characters, and there are thousands.
    let name = text(size: s.size * 1pt, if s.plain { s.name } else { of-name(s.name) })
    if s.narrow == 1 { name } else { box(scale(x: s.narrow * 100%, reflow: true, name)) }
  }
  if "unit" in s {
    // Names stay on one level along a row, however many lines their units have.
    let unit = text(size: s.unit.size * 1pt, of-name(s.unit.text))
    let part(body) = align(center + horizon, body)
    place(dx: left, dy: y, box(width: room, height: h, inset: (top: 0.03 * h, bottom: 0.01 * h), grid(
      columns: 100%,
      rows: (auto, 1fr, auto),
      part(text(weight: "bold", set-name)), part(unit), part(if labelled { number }),
    )))
    return
  }
  let words = if s.name == "" { if labelled { number } } else {
    set-name
    if "addition" in s { linebreak() + text(size: s.addition.size * 1pt, s.addition.text) } else if labelled { linebreak() + number }
  }
  place(dx: left, dy: y, box(width: room, height: h, align(center + horizon, words)))
}
#let turned(s, x, y) = place(dx: x, dy: y, rotate(s.turn * 1deg, origin: center + horizon, box(
  width: mm(s.w),
  height: mm(s.h),
  seat(s, 0mm, 0mm),
)))

#let centred(box-of, dx, dy, body) = place(dx: mm(box-of.x) - dx, dy: mm(box-of.y) - dy, box(
  width: mm(box-of.w),
  height: mm(box-of.h),
  align(center + horizon, body),
))

// A shape that fills its box, with a label in the middle, turned about its centre.
#let labelled-shape(box-of, dx, dy, shape, words) = place(dx: mm(box-of.x) - dx, dy: mm(box-of.y) - dy, rotate(
  box-of.turn * 1deg,
  box(width: mm(box-of.w), height: mm(box-of.h), {
    place(shape(width: 100%, height: 100%))
    align(center + horizon, words)
  }),
))

#let zone-shape(z, dx, dy) = labelled-shape(
  z, dx, dy,
  rect.with(radius: 1mm, ..if z.kind == "stage" { (fill: rgb("#f7ebe8"), stroke: 0.6pt + seal) } else {
    (stroke: (paint: soft, thickness: 0.5pt, dash: "dashed"))
  }),
  text(size: z.size * 1pt, fill: if z.kind == "stage" { seal } else { soft }, z.name),
)

#let table-shape(t, dx, dy) = {
  let stroke = if t.main { 1.2pt + seal } else { 0.6pt + rgb("#8c867a") }
  let fill = if t.main { rgb("#f7ebe8") } else { rgb("#f4f1ea") }
  let shape = if t.round { ellipse } else { rect.with(radius: 0.8mm) }
  labelled-shape(t, dx, dy, shape.with(stroke: stroke, fill: fill), text(weight: "bold", size: t.size * 1pt, fill: if t.main { seal } else { ink }, t.label))
}

#let fixture-shape(f, dx, dy) = {
  let solid = f.kind == "pillar"
  let shape = rect.with(
    radius: 0.4mm,
    fill: if solid { rgb("#8c867a") } else if f.kind == "ballotBox" { rgb("#f7ebe8") } else { rgb("#f4f1ea") },
    stroke: 0.6pt + if f.kind == "ballotBox" { seal } else { rgb("#8c867a") },
  )
  labelled-shape(f, dx, dy, shape, text(size: f.size * 1pt, fill: if solid { white } else { soft }, f.name))
}

// What stands in the hall besides seats, moved by (dx, dy).
#let furniture(dx, dy) = {
  for z in data.zones { zone-shape(z, dx, dy) }
  if data.stage != none {
    let st = data.stage
    place(dx: mm(st.x) - dx, dy: mm(st.y) - dy, rect(
      width: mm(st.w),
      height: mm(st.h),
      fill: rgb("#f7ebe8"),
      stroke: 0.6pt + seal,
      radius: 1mm,
    ))
    place(dx: mm(st.x) - dx, dy: mm(st.y) - dy + 1.6mm, box(width: mm(st.w), align(center, text(
      weight: "bold",
      size: if big { 11pt } else { 8pt },
      fill: seal,
      tracking: if head.lang == "zh" { 0.4em } else { 0em },
      st.name,
    ))))
  }
  if data.lectern != none {
    let l = data.lectern
    place(dx: mm(l.x) - dx, dy: mm(l.y) - dy, rect(width: mm(l.w), height: mm(l.h), stroke: 0.6pt + seal, fill: white, radius: 0.5mm))
    centred(l, dx, dy, text(size: if big { 10pt } else { 7pt }, fill: seal, l.name))
  }
  for t in data.tables { table-shape(t, dx, dy) }
  for f in data.fixtures { fixture-shape(f, dx, dy) }
  for mark in data.rowMarks {
    place(dx: mm(mark.x) - dx - 6mm, dy: mm(mark.y) - dy - 2mm, box(width: 12mm, height: 4mm, align(center + horizon, text(
      size: if big { 8pt } else { 6pt },
      fill: soft,
      mark.label,
    ))))
  }
  for mark in data.sectionMarks {
    place(dx: mm(mark.x) - dx - 30mm, dy: mm(mark.y) - dy - 2mm, box(width: 60mm, height: 4mm, align(center + horizon, text(
      size: if big { 9pt } else { 7pt },
      weight: "bold",
      fill: soft,
      mark.name,
    ))))
  }
  for door in data.doors {
    let shift = if door.align == "left" { 0mm } else if door.align == "right" { -16mm } else { -8mm }
    place(dx: mm(door.x) - dx + shift, dy: mm(door.y) - dy - 2.5mm, box(width: 16mm, height: 5mm, align(
      (if door.align == "left" { left } else if door.align == "right" { right } else { center }) + horizon,
      box(fill: ink, inset: (x: 1mm, y: 0.7mm), radius: 0.4mm, text(
        size: if big { 8pt } else { 6pt },
        fill: white,
        weight: "bold",
        door.name,
      )),
    )))
  }
}

#let drawing(tile) = box(width: mm(tile.w), height: mm(tile.h), clip: tiled, {
  set par(leading: 0.3em)
  set align(left)
  let (dx, dy) = (mm(tile.x), mm(tile.y))
  furniture(dx, dy)
  // Every line is as high as its own text (LINE in rules/chart/names.ts).
  set par(leading: 0pt)
  set text(top-edge: 0.9em, bottom-edge: -0.15em)
  for i in tile.seats {
    let s = data.seats.at(i)
    if s.turn == 0 { seat(s, mm(s.x) - dx, mm(s.y) - dy) } else { turned(s, mm(s.x) - dx, mm(s.y) - dy) }
  }
})

#let legend = align(center, {
  set text(size: if big { 9.5pt } else { 7.5pt })
  for look in looks {
    box({
      box(baseline: 0.9mm, width: 6mm, height: 3.6mm, {
        place(rect(width: 100%, height: 100%, radius: 0.5mm, stroke: 0.4pt + look.line, fill: look.fill))
        place(rect(width: 45%, height: 100%, radius: (left: 0.5mm), fill: look.strip, stroke: if look.rest.pattern == "open" { 0.3pt + look.ink } else { none }))
      })
      h(1.2mm)
      box({
        text(weight: "bold", look.rest.abbreviation)
        if look.rest.label != look.rest.abbreviation { [ ] + look.rest.label }
        [ ]
        text(fill: soft, look.rest.count)
      })
    })
    h(4.5mm, weak: true)
    [ ]
  }
  if data.accessible != "" {
    box(box(baseline: 0.9mm, rect(width: 4.5mm, height: 3.6mm, radius: 0.5mm, stroke: 1pt + blue)) + h(1.2mm) + data.accessible)
    h(4.5mm)
  }
  if data.blocked != "" {
    box({
      box(baseline: 0.9mm, width: 4.5mm, height: 3.6mm, {
        place(rect(width: 100%, height: 100%, radius: 0.5mm, stroke: 0.25pt + rgb("#b9b2a4")))
        place(line(start: (0%, 100%), end: (100%, 0%), stroke: grey))
        place(line(start: (0%, 0%), end: (100%, 100%), stroke: grey))
      })
      h(1.2mm)
      data.blocked
    })
    h(4.5mm)
  }
  if data.notDrawn != "" { box(text(fill: soft, data.notDrawn)) }
})

// Which of the glued sheets this is; `here` = none for all of them.
#let key-map(here, cell: 4mm) = box(grid(
  columns: (1.4 * cell,) * data.columns,
  rows: (cell,) * data.rows,
  stroke: 0.5pt + soft,
  align: center + horizon,
  ..data.tiles.map(tile => grid.cell(
    fill: if here != none and tile.column == here.column and tile.row == here.row { seal } else { white },
    text(
      size: cell * 0.62,
      fill: if here != none and tile.column == here.column and tile.row == here.row { white } else { soft },
      str(tile.row * data.columns + tile.column + 1),
    ),
  ))
))

// Marks on the strip a sheet shares with its neighbours: a dashed line where the next sheet begins, crosses to lay on crosses.
#let overlap-marks(tile) = {
  let o = mm(data.overlap)
  let (w, h) = (mm(tile.w), mm(tile.h))
  let dashed = (paint: seal, thickness: 0.4pt, dash: "dashed")
  let cross(x, y) = {
    place(dx: x - 2mm, dy: y, line(length: 4mm, stroke: 0.5pt + seal))
    place(dx: x, dy: y - 2mm, line(end: (0mm, 4mm), stroke: 0.5pt + seal))
    place(dx: x - 1mm, dy: y - 1mm, circle(radius: 1mm, stroke: 0.4pt + seal))
  }
  let (first-column, last-column) = (tile.column == 0, tile.column == data.columns - 1)
  let (first-row, last-row) = (tile.row == 0, tile.row == data.rows - 1)
  if not last-column { place(dx: w - o, line(end: (0mm, h), stroke: dashed)) }
  if not first-column { place(dx: o, line(end: (0mm, h), stroke: dashed)) }
  if not last-row { place(dy: h - o, line(end: (w, 0mm), stroke: dashed)) }
  if not first-row { place(dy: o, line(end: (w, 0mm), stroke: dashed)) }
  // Both sheets of an overlap have it at the same place of the drawing.
  for part in (0.25, 0.75) {
    if not last-column { cross(w - o / 2, part * h) }
    if not first-column { cross(o / 2, part * h) }
    if not last-row { cross(part * w, h - o / 2) }
    if not first-row { cross(part * w, o / 2) }
  }
}

#show: sheet.with(head, paper: data.paper, flipped: data.flipped, margin: (x: 12mm, top: 10mm, bottom: 15mm))
#if not tiled {
  title-block(head, size: if big { 22pt } else { 15pt })
  v(1fr)
  align(center, drawing(data.tiles.first()))
  v(1fr)
  legend
} else {
  for tile in data.tiles {
    block(height: 10mm, below: 2mm, width: 100%, clip: false, grid(
      columns: (1fr, auto, auto),
      column-gutter: 4mm,
      align: horizon,
      {
        text(weight: "bold", size: 12pt, head.title)
        h(6pt)
        text(size: 8.5pt, fill: soft, head.subtitle)
      },
      text(size: 11pt, weight: "bold", fill: seal, tile.title),
      key-map(tile, cell: calc.min(4mm, 10mm / data.rows)),
    ))
    box(width: mm(tile.w), height: mm(tile.h), {
      place(drawing(tile))
      overlap-marks(tile)
    })
    pagebreak()
  }
  title-block(head, size: if big { 22pt } else { 15pt })
  v(6mm)
  align(center, key-map(none, cell: 12mm))
  v(4mm)
  align(center, text(size: 11pt, data.howToGlue))
  v(8mm)
  legend
}

#if data.guests.len() > 0 {
  pagebreak()
  title-block(head, size: if big { 22pt } else { 15pt })
  set text(size: 9pt)
  columns(if data.flipped { 3 } else { 2 }, for group in data.guests {
    block(breakable: group.len() > 12, below: 5mm, grid(
      columns: (auto, 1fr),
      column-gutter: 3mm,
      row-gutter: 2mm,
      ..group.map(guest => (text(fill: soft, guest.seat), person(guest.name))).flatten(),
    ))
  })
}
]
