#import "page.typ": *
#let draw(data) = [
#let head = data.head
#let margins = (x: 11mm, top: 12mm, bottom: 15mm)
#show: sheet.with(head, margin: margins)
#show: brackets

// The whole list in one size; what it is set in is found below.
#let table-in(size) = {
  set par(leading: 0.48em)
  let small(body) = text(size: size - 0.7pt, body)
  let label(body) = text(size: size - 1pt, fill: soft, body)
  let pale(row, body) = if row.withheld { text(fill: soft, body) } else { body }
  table(
    columns: (size * 4.9, size * 2.9, size * 6.2, 1.35fr, 24mm, 28mm, 20mm, 1fr),
    inset: (x: 2.5pt, y: calc.max(2pt, size * 0.36)),
    stroke: (x, y) => (
      top: if y == 0 { 1pt + ink } else { hair },
      bottom: hair,
      left: if x > 0 { hair } else { none },
    ),
    align: (x, y) => if x < 2 { center + horizon } else { left + horizon },
    fill: (x, y) => if y == 0 { rgb("#f3efe7") },
    table.header(
      table.cell(colspan: 2, label(data.columns.day)),
      ..(
        data.columns.time,
        data.columns.title,
        data.columns.place,
        data.columns.people,
        data.columns.chair.split("/").map(whole).join("/" + sym.zws),
        data.columns.remark,
      ).map(label),
    ),
    ..data
      .days
      .map(day => {
        let count = calc.max(1, day.parts.map(part => part.rows.len()).sum(default: 0))
        let named = {
          text(size: size, weight: "bold", day.date)
          linebreak()
          text(size: size - 0.7pt, fill: soft, day.weekday)
          if day.mark != "" { text(size: size - 0.7pt, weight: "bold", fill: seal, " " + day.mark) }
        }
        let head-cell = table.cell(rowspan: count, named)
        if day.parts.len() == 0 {
          (head-cell, table.cell(colspan: 7, align: left + horizon, label(data.nothing)))
        } else {
          (
            head-cell,
            ..day
              .parts
              .map(part => (
                table.cell(rowspan: part.rows.len(), small(part.title)),
                ..part
                  .rows
                  .map(row => (
                    text(size: size, number-width: "tabular", row.time),
                    pale(row, text(size: size, weight: if row.withheld { "regular" } else { "bold" }, row.title)),
                    small(row.place),
                    small(listed(row.people)),
                    small(listed(row.chair, most: 4)),
                    small(row.remark),
                  ))
                  .flatten(),
              ))
              .flatten(),
          )
        }
      })
      .flatten(),
  )
}
#let whole(size, said) = {
  title-block(head, size: 17pt)
  v(2pt)
  table-in(size)
  v(1pt)
  for note in data.notes + said { text(size: 8pt, fill: soft, note) + linebreak() }
}
// The largest size in which the list stands on one sheet; beyond the smallest it goes on over the page, and says so.
#let sizes = (10.5pt, 10pt, 9.5pt, 9pt, 8.5pt, 8pt, 7.5pt)
#layout(room => {
  let fits = sizes.filter(size => measure(block(width: room.width, whole(size, ()))).height <= room.height)
  if fits.len() > 0 { whole(fits.first(), ()) } else { whole(sizes.last(), (data.continued,)) }
})
]
