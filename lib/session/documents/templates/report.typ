#import "ballot.typ": ballot, next-paper
#import "page.typ": *
// The blocks of lib/session/documents/schema/report.ts.
#let subhead(words) = block(above: 16pt, below: 8pt, sticky: true, text(size: 12pt, weight: "bold", words))

#let amount = regex("^-?[0-9,]+[.][0-9]{2}$")
#let is-amount(value) = type(value) == str and value.contains(amount)

// The short entries of a list stay whole. They get no joiners, with which some readers of PDF lose the last character.
#let of-cell(value) = if "、" in value {
  value.split("、").map(entry => if entry.clusters().len() <= 7 and "\n" not in entry { box(entry) } else { entry }).join("、")
} else { value }

// `kept`: so many of the last rows stay on one page with what follows the table.
#let rows-of(part, kept: 0) = {
  if part.title != "" { subhead(part.title) }
  let tall = part.at("handwritten", default: false)
  let counts = range(part.columns.len()).map(x => part.rows.any(row => type(row.at(x)) != str))
  // The first rows tell a column of money, whose digits stand under each other.
  let first = part.rows.slice(0, calc.min(5, part.rows.len()))
  let amounts = range(part.columns.len()).map(x => first.any(row => is-amount(row.at(x))))
  set text(size: 9.5pt)
  let continued = part.at("continued", default: "")
  // The repeated header carries it, and puts it into the margin above.
  let running(first) = context if here().page() > first { place(top + left, dy: -22pt, box(width: 170mm, text(size: 11pt, weight: "bold", continued))) }
  let piece(rows, headed, lead: none) = table(
    columns: part.columns.map(column => column.width * 1fr),
    inset: (x, y) => (x: 4pt, y: if tall and (y > 0 or not headed) { 10pt } else { 5pt }),
    stroke: hair,
    fill: (x, y) => if y == 0 and headed { rgb("#0000000d") },
    align: (x, y) => horizon + if amounts.at(x) { right } else if counts.at(x) { center } else { left },
    ..if headed { (table.header(..part.columns.enumerate().map(((x, column)) => if x == 0 { lead } + text(weight: "bold", column.header))),) },
    ..rows.flatten().map(value => table.cell(breakable: str(value).len() > 900, if value == "" and tall { hide[0] } else { of-cell(str(value)) })),
  )
  if kept == 0 and continued != "" { context piece(part.rows, true, lead: running(here().page())) } else if kept == 0 { piece(part.rows, true) } else {
    block(below: 0pt, piece(part.rows.slice(0, -kept), true))
    block(above: 0pt, sticky: true, breakable: false, piece(part.rows.slice(-kept), false))
  }
}

#let tones = ("#f3d6d2", "#d5e3ef", "#d7e8dc", "#f3e4c2", "#e3daec", "#e2ded6")
#let hall(part) = layout(room => {
  let unit = calc.min(room.width / part.width, 150mm / part.height, 8mm)
  let at(x, y, body) = place(top + left, dx: x * unit - 20mm, dy: y * unit - 5mm, box(width: 40mm, height: 10mm, align(center + horizon, body)))
  align(center, box(width: part.width * unit, height: part.height * unit, {
    for seat in part.seats {
      at(seat.x, seat.y, box(width: 0.82 * unit, height: 0.82 * unit, fill: rgb(tones.at(calc.rem(seat.tone, tones.len()))), text(size: 0.55 * unit, seat.label)))
    }
    for way in part.ways {
      for (from, to) in way.windows(2) {
        place(top + left, line(start: from.map(n => n * unit), end: to.map(n => n * unit), stroke: 0.8pt + seal))
      }
      let (from, to) = way.slice(-2)
      at(..to, rotate(calc.atan2(to.at(0) - from.at(0), to.at(1) - from.at(1)), polygon(fill: seal, (0pt, 0pt), (6pt, 2.5pt), (0pt, 5pt))))
    }
    for spot in part.places { at(spot.x, spot.y, box(fill: white, stroke: 0.6pt + ink, inset: 2pt, text(size: 7pt, spot.label))) }
  }))
})

#let bars(part) = block(above: 14pt, breakable: part.bars.len() > 20, {
  let most = part.bars.map(bar => bar.count).fold(1, calc.max)
  set text(size: 9.5pt)
  block(below: 8pt, sticky: true, text(weight: "bold", part.title))
  grid(
    columns: (50mm, 1fr), column-gutter: 3mm, row-gutter: 5pt, align: (right + horizon, left + horizon),
    ..part.bars.map(bar => (bar.label, stack(dir: ltr, spacing: 2mm, rect(width: 88% * bar.count / most, height: 10pt, fill: rgb("#5b7f9e")), str(bar.count)))).flatten(),
  )
})

// As large as fits beside the code, wrapped at spaces and hyphens.
#let latin-name(name) = layout(room => {
  let styled(size, body) = text(font: serif, weight: "bold", size: size * 1pt, par(leading: 0.4em, body))
  let parts = name.replace("-", "- ").split()
  let fits(size) = parts.all(part => measure(styled(size, of-name(part))).width <= room.width) and measure(styled(size, person(name)), width: room.width).height <= 16mm
  styled(range(20, 7, step: -1).find(size => size == 8 or fits(size)), person(name))
})

#let badge(event, card) = box(width: 86mm, height: 56mm, inset: 4mm, stroke: (dash: "dashed", thickness: 0.4pt, paint: soft), {
  place(top + left, text(size: 8pt, fill: soft, event))
  align(horizon, grid(
    columns: (1fr, 28mm),
    column-gutter: 4mm,
    stack(
      spacing: 4mm,
      text(size: 12pt, weight: "bold", fill: seal, card.title),
      if card.name.contains(regex("^[\\p{Latin}\\p{Greek}\\p{Cyrillic}\\p{Hebrew}\\p{Devanagari}\\p{Thai}]")) { latin-name(card.name) } else { text(size: if card.name.clusters().len() > 5 { 13pt } else { 22pt }, weight: "bold", person(card.name)) },
      text(size: 9pt, card.line),
    ),
    align(center, stack(spacing: 2.5mm, ..if card.qr == "" { (text(size: 20pt, weight: "bold", card.code),) } else { (image(bytes(card.qr), format: "svg", width: 26mm), text(size: 8pt, card.code)) })),
  ))
})

#let key-card(event, card) = box(width: 86mm, height: 46mm, inset: 4mm, clip: true, stroke: (dash: "dashed", thickness: 0.4pt, paint: soft), {
  place(top + left, text(size: 8pt, fill: soft, event))
  place(bottom + left, text(size: 8pt, card.line))
  align(horizon, pad(bottom: 3mm, grid(
    columns: (1fr, 34mm),
    column-gutter: 3mm,
    row-gutter: 3mm,
    text(size: if card.name.clusters().len() > 5 { 12pt } else { 20pt }, weight: "bold", person(card.name)),
    align(right, text(size: if card.room.len() > 6 { 12pt } else { 24pt }, weight: "bold", card.room)),
    text(size: 9pt, card.group),
    align(right, text(size: 9pt, card.hotel)),
  )))
})

#let on-one-page(body) = layout(room => block(breakable: measure(body, width: room.width).height > 0.6 * room.height, body))

// Directions in brackets at the start of a line are not read out.
#let spoken(part) = block(above: 26pt, on-one-page({
  block(sticky: true, below: 14pt, text(size: 12pt, fill: soft, part.title))
  set text(font: serif, weight: "bold", size: 22pt, lang: "zh", region: "CN")
  show regex("^（[^）]+）"): set text(font: sans, size: 14pt, fill: soft)
  set par(leading: 0.9em, spacing: 0.9em)
  for line in part.text.split("\n") { par(line) }
}))

#let certificate(part) = page(flipped: true, footer: none, margin: (x: 38mm, y: 30mm), {
  set text(font: serif, weight: "bold", size: 24pt, lang: "zh", region: "CN")
  align(center, text(size: 48pt, weight: "bold", fill: seal, tracking: 12pt, part.title))
  par(text(weight: "bold", part.name))
  par(leading: 1em, h(2em) + part.text)
  place(bottom + right, par(leading: 1em, text(size: 16pt, part.foot)))
})

#let sign(part) = page(flipped: true, footer: none, margin: 14mm, layout(room => {
  let title(size) = text(size: size, weight: "bold", fill: seal, part.title)
  block(width: room.width, height: room.height, align(center + horizon, stack(
    spacing: 22mm,
    text(size: 26pt, part.head),
    title(170pt * calc.min(1, 0.95 * room.width / measure(title(170pt)).width)),
    text(size: if part.text.clusters().len() > 60 { 18pt } else { 34pt }, weight: "bold", part.text),
  )))
}))

#let signatures(part) = {
  let many = part.labels.len() > 6
  block(above: 14mm, breakable: false, grid(
    columns: (1fr,) * if many { 3 } else { 2 },
    column-gutter: if many { 5mm } else { 10mm },
    row-gutter: if many { 9mm } else { 12mm },
    ..part.labels.map(label => label + h(4pt) + box(width: 1fr, line(length: 100%, stroke: 0.5pt + ink))),
  ))
}

// With a seal, 42 mm stay free for it.
#let closing(part) = block(width: 100%, above: if part.at("sealed", default: false) { 22mm } else { 12mm }, breakable: false, pad(
  right: 2em,
  align(right, box(align(center, part.issuer + linebreak() + part.date))),
))

#let gap-list(lines) = if lines.len() > 0 {
  set text(font: sans, size: 10pt)
  set par(leading: 0.6em, spacing: 0.6em, justify: false)
  block(width: 100%, stroke: 0.8pt + seal, inset: 8pt, below: 14pt, text(weight: "bold", fill: seal, lines.first()) + list(..lines.slice(1)))
}

// Signatures never stand alone on a page. The last paragraphs before them go along, and so do the last rows of a table.
#let ROWS-KEPT = 3
// Such as 报告完毕。
#let is-formula(part) = part.kind == "aloud" and part.text.clusters().len() < 8
#let is-signed-next(blocks, at) = {
  let next = blocks.slice(at + 1, calc.min(at + 4, blocks.len())).find(later => later.kind != "text" and not is-formula(later))
  next != none and next.kind in ("signatures", "closing")
}

#let draw-part(part) = {
  if part.kind == "heading" { subhead(part.text) }
  if part.kind == "page" { pagebreak(weak: true) + subhead(part.text) }
  if part.kind == "text" { block(par(leading: 0.8em, text(size: 11pt, part.text))) }
  if part.kind == "addressee" { block(sticky: true, text(size: 11pt, part.text + colon)) }
  if part.kind == "aloud" { block(above: 20pt, below: 20pt, text(font: serif, weight: "bold", size: 18pt, par(leading: 0.9em, part.text))) }
  if part.kind == "facts" {
    show: if part.at("whole", default: false) { on-one-page } else { body => body }
    grid(columns: (auto, 1fr), column-gutter: 6mm, row-gutter: 9pt, ..part.rows.map(((label, value)) => (text(size: 11pt, fill: soft, label), text(size: 11pt, of-cell(value)))).flatten())
  }
  if part.kind == "signatures" { signatures(part) }
  if part.kind == "closing" { text(size: 11pt, closing(part)) }
  if part.kind == "ballot" { ballot(part) }
  if part.kind == "title" { next-paper(part) }
  if part.kind == "badges" { grid(columns: 2, ..part.badges.map(card => badge(part.event, card))) }
  if part.kind == "keys" { grid(columns: 2, ..part.keys.map(card => key-card(part.event, card))) }
  if part.kind == "script" { spoken(part) }
  if part.kind == "certificate" { certificate(part) }
  if part.kind == "sign" { sign(part) }
  if part.kind == "table" { rows-of(part) }
  if part.kind == "bars" { bars(part) }
  if part.kind == "map" { hall(part) }
}

// `each` draws one block.
#let draw-parts(blocks, each) = for (at, part) in blocks.enumerate() {
  let kept = block.with(sticky: true, width: 100%, above: if part.kind == "aloud" { 20pt } else { 14pt })
  if not is-signed-next(blocks, at) or part.kind not in ("text", "aloud", "table", "facts") {
    each(part)
  } else if part.kind == "text" {
    let lines = if part.text.len() < 600 { (part.text,) } else { part.text.split("\n") }
    if lines.len() > 1 { each(part + (text: lines.slice(0, -1).join("\n"))) }
    kept(each(part + (text: lines.last())))
  } else if part.kind == "aloud" or part.rows.len() <= 12 {
    kept(each(part))
  } else if part.kind == "table" {
    rows-of(part, kept: ROWS-KEPT)
  } else {
    each(part + (rows: part.rows.slice(0, -ROWS-KEPT)))
    kept(above: 9pt, each(part + (rows: part.rows.slice(-ROWS-KEPT))))
  }
}

#let draw(data) = {
  let size = data.at("size", default: "a4")
  show: sheet.with(data.head, paper: size, flipped: data.at("landscape", default: false), margin: (x: if size == "a5" { 10mm } else { 18mm }, top: 16mm, bottom: 18mm))
  if data.blocks.len() == 0 or data.blocks.first().kind not in ("sign", "ballot") { title-block(data.head) + v(6pt) }
  gap-list(data.at("gapLines", default: ()))
  draw-parts(data.blocks, draw-part)
}
