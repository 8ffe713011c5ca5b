#import "page.typ": *
// What tells namesakes apart stays in one piece in the narrow column of the chairs.
#let small-additions(body) = {
  show regex("（[^（）]{1,3}）、?"): it => text(size: 7pt, whole(it.text))
  body
}
#let draw(data) = [
#let head = data.head
#show: sheet.with(head, margin: (x: 12mm, top: 14mm, bottom: 18mm))
#title-block(head)
#show: brackets
#v(4pt)
#set par(leading: 0.5em)

#let title-of(row) = pad(left: calc.max(0, row.depth - 1) * 9pt, grid(
  columns: if row.depth > 0 { (9pt, 1fr) } else { (0pt, 1fr) },
  if row.depth > 0 { text(size: 9pt, fill: soft, [└]) } else { [] },
  {
    text(size: if row.depth == 0 { 10pt } else { 9pt }, weight: if row.depth == 0 { "bold" } else { "regular" }, row.title)
    for note in row.notes {
      linebreak()
      text(size: 8.5pt, fill: soft, note)
    }
  },
))

// Rows that follow each other in one part of the day share its cell.
#let parts-of(rows) = {
  let parts = ()
  for row in rows {
    if parts.len() > 0 and (row.part == parts.last().first().part or row.part == "") { parts.last().push(row) } else { parts.push((row,)) }
  }
  parts
}

#for day in data.days {
  v(4pt)
  table(
    columns: (data.partWidth * 1mm, 23mm, 1fr, 41mm, 32mm, 18mm),
    inset: (x: 4pt, y: 4.5pt),
    stroke: (x, y) => (top: if y == 0 { 1pt + ink } else { hair }, bottom: hair),
    align: left + horizon,
    fill: (x, y) => if y == 0 { rgb("#f3efe7") },
    table.header(
      table.cell(colspan: 6, text(weight: "bold", size: 12pt, day.title)),
      ..("", data.columns.time, data.columns.title, data.columns.place, data.columns.people, data.columns.chair).map(
        word => text(size: 8.5pt, fill: soft, word),
      ),
    ),
    ..parts-of(day.rows)
      .map(rows => (
        table.cell(rowspan: rows.len(), text(size: 9pt, weight: "bold", rows.first().part)),
        ..rows
          .map(row => {
            let gone(body) = if row.cancelled { strike(text(fill: soft, body)) } else { body }
            (
              gone(text(size: 9.5pt, number-width: "tabular", row.time)),
              gone(title-of(row)),
              gone(text(size: 9pt, row.place)),
              gone(text(size: 9pt, listed(row.people))),
              gone(text(size: 9pt, small-additions(listed(row.chair, most: 4)))),
            )
          })
          .flatten(),
      ))
      .flatten(),
  )
}

// All tables of rooms have the same columns.
#context {
  let who = calc.min(50mm, calc.max(0pt, ..data.rooms.map(one => one.rows).flatten().map(row => measure(text(size: 9.5pt, row.who)).width)) + 8.1pt)
  for (i, one) in data.rooms.enumerate() {
    v(if i == 0 { 8pt } else { 2pt })
    block(breakable: false, {
      if i == 0 { block(below: 6pt, text(weight: "bold", size: 12pt, data.roomsTitle)) }
      for title in one.titles { text(size: 9pt, fill: soft, title) + linebreak() }
      table(
        columns: (who, 1fr, who, 1fr),
        inset: (x: 4pt, y: 3.5pt),
        stroke: hair,
        ..one.rows.map(row => (text(size: 9.5pt, row.who), text(size: 9.5pt, row.place))).flatten(),
      )
    })
  }
}
]
