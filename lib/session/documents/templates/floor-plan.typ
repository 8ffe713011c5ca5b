#import "stationery.typ": *
#let draw(data) = [
#show: stationery.with(data, font: sans)
#let (head, unit, margin) = (data.head, mm(data.unit), mm(data.sheet.margin))
#let inner = mm(data.sheet.width) - 2 * margin
#let edge = rgb("#8c867a")
#let cloth = rgb("#f4f1ea")
#let blue = rgb("#2b5b84")
#let thin = calc.max(0.3pt, unit / 32)

// A box of the shape's size around its centre.
#let at(shape, body, turn: auto, alignment: center) = {
  let angle = if turn == auto { shape.turn } else { turn }
  let framed = box(width: mm(shape.w), height: mm(shape.h), align(alignment + horizon, body))
  place(top + left, dx: mm(shape.x - shape.w / 2), dy: mm(shape.y - shape.h / 2), if angle == 0 { framed } else { rotate(angle * 1deg, framed) })
}
#let outline(shape, ..style) = at(shape, rect(width: 100%, height: 100%, ..style))
// Words follow a turned shape, but are never upside down.
#let legible(turn) = calc.rem-euclid(turn + 90, 180) - 90
#let label(shape, words) = at(shape, shrunk(words, mm(shape.w) * 0.9, height: mm(shape.h) * 0.9), turn: legible(shape.turn))
// Upright, the words may be as wide as the turned shape is across its middle.
#let across(shape) = {
  let (sin, cos) = (calc.abs(calc.sin(shape.turn * 1deg)), calc.abs(calc.cos(shape.turn * 1deg)))
  calc.min(shape.w / calc.max(cos, 0.01), shape.h / calc.max(sin, 0.01))
}
#let caption(shape, name) = context {
  let words = text(size: 0.6 * unit, fill: soft, of-name(name))
  if measure(words).width <= mm(across(shape)) * 0.9 and shape.turn != 0 {
    at((..shape, w: across(shape)), words, turn: 0)
  } else { label(shape, words) }
}

#let table-words(table) = context {
  let (w, h) = (mm(table.w), mm(table.h))
  let number = text(size: (if table.names.len() == 0 { 1.15 } else { 0.9 }) * unit, weight: "bold", of-name(table.label))
  let named(name) = text(size: 0.5 * unit, of-name(name))
  if table.names.len() == 0 {
    if table.round or table.label.clusters().len() <= 2 { at(table, shrunk(number, w * 0.8, height: h * 0.8), turn: 0) } else { label(table, number) }
  } else if table.round {
    let name = table.names.map(named).sorted(key: way => -factor-for(way, w * 0.84, h * 0.4)).first()
    at(table, stack(shrunk(number, w * 0.6, height: h * 0.38), shrunk(name, w * 0.84, height: h * 0.4)), turn: 0)
  } else {
    label(table, box(grid(columns: 2, column-gutter: 0.3 * unit, align: horizon, number, named(table.names.first()))))
  }
}

#let wheelchair-style = (fill: rgb("#dbe7f2"), stroke: 2.6 * thin + blue, radius: 15%)

#area(margin, margin, inner, mm(data.titleHeight), center + top, {
  let height = mm(data.titleHeight)
  set text(font: serif)
  stack(
    spacing: height * 0.04,
    shrunk(text(size: height * 0.42, head.heading), inner),
    shrunk(text(size: height * 0.18, fill: soft, head.subtitle), inner),
  )
})

#outline(data.walls, stroke: 3.5 * thin + soft)
#for door in data.doors { outline(door.gap, fill: white) }
#for door in data.doors { at(door.label, shrunk(text(size: 0.5 * unit, fill: rgb("#2f6b4f"), of-name(door.name)), mm(door.label.w))) }
#for zone in data.zones {
  if zone.kind == "stage" { outline(zone, fill: rgb("#ebe6da"), stroke: thin + edge, radius: 0.2 * unit) } else {
    outline(zone, stroke: (paint: edge, thickness: thin, dash: (5 * thin, 4 * thin)), radius: 0.2 * unit)
  }
  caption(zone, zone.name)
}
#for item in data.fixtures {
  outline(item, fill: if item.isSolid { edge } else { cloth }, stroke: thin + edge)
  if item.name != "" { caption(item, item.name) }
}
#for (from, to) in data.leaders {
  place(top + left, line(start: (mm(from.x), mm(from.y)), end: (mm(to.x), mm(to.y)), stroke: 1.3 * thin + soft))
}
#for table in data.tables {
  outline(table, fill: cloth, stroke: if table.main { 2.5 * thin + gold } else { thin + rgb("#b9b2a4") }, radius: if table.round { 50% } else { 0.12 * unit })
  table-words(table)
}
#for table in data.lists {
  if table.round { outline(table, fill: cloth, stroke: if table.main { 2.5 * thin + gold } else { thin + rgb("#b9b2a4") }, radius: 50%) }
  set text(size: table.size * 1pt)
  let row(entry) = if entry.seat == "" { (grid.cell(colspan: 2, align: if table.round { center } else { left }, text(weight: "bold", of-name(entry.text))),) } else {
    (text(fill: soft, entry.seat) + h(0.35em), of-name(entry.text) + if entry.mark != "" { text(size: 0.85em, weight: "bold", fill: soft, h(0.3em) + entry.mark) })
  }
  // NUMBERS and HEADING in rules/dinner/floor-names.ts
  let number = shrunk(text(size: 1.4em, weight: "bold", of-name(table.label)), mm(table.w) * if table.round { 0.5 } else { 0.9 })
  let guests = box(grid(columns: (1.5em, auto), align: (right + top, left + top), ..table.rows.map(row).flatten()))
  at(table, if table.round { stack(box(height: 1.6em, number), guests) } else {
    box(width: 100%, height: 100%, align(left + top, stack(spacing: 0.3em, box(width: 100% - 1em, height: 1.6em, stroke: (bottom: 0.4pt + edge), number), guests)))
  })
}
#for chair in data.chairs {
  if chair.wheelchair { outline(chair, ..wheelchair-style) } else if chair.taken {
    outline(chair, fill: rgb("#f1e3c0"), stroke: thin + edge, radius: 50%)
  } else { outline(chair, stroke: (paint: edge, thickness: thin, dash: (3 * thin, 3 * thin)), radius: 50%) }
  if chair.number != "" { label(chair, text(size: calc.min(0.46 * unit, mm(chair.h) * 0.68), chair.number)) }
  if chair.mark != "" { label(chair, text(size: 0.46 * unit, chair.mark)) }
}
#for name in data.names {
  let words = shrunk(text(size: name.size * 1pt, of-name(name.text)), mm(name.w) * 1.02)
  // White, so that neither a wall nor the edge of an area runs through a name.
  outline((..name, w: name.w - 0.15 * data.unit), fill: white)
  at((..name, w: name.w * 1.03), words, alignment: (start: left, middle: center, end: right).at(name.align))
}

#area(margin, mm(data.sheet.height - data.keyHeight) - margin, inner, mm(data.keyHeight), center + bottom, {
  set text(size: mm(data.keyHeight) * 0.36, fill: soft)
  let wheelchair = if data.wheelchair != "" { box(box(baseline: 0.05em, rect(width: 0.95em, height: 0.95em, ..wheelchair-style)) + h(0.5em) + data.wheelchair) }
  shrunk((key-line(data.key), wheelchair).filter(part => part != none).join(h(1.4em)), inner)
})

#if data.crowded.len() > 0 {
  set page(margin: margin, columns: 3)
  set text(size: margin * 0.36)
  for table in data.crowded {
    block(breakable: false, below: 1.5em, grid(
      columns: (2em, 1fr),
      row-gutter: 0.3em,
      grid.cell(colspan: 2, text(weight: "bold", table.title)),
      ..table.guests.map(guest => (text(fill: soft, guest.seat), person(guest.name) + h(0.5em) + text(fill: soft, guest.mark))).flatten(),
    ))
  }
}
]
