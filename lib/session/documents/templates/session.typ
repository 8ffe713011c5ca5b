// What the grid, the list and the signs share.
#import "page.typ": *

// A name moves to the next line as a whole, unless it is longer than a line.
#let names-of(names, comma) = names.enumerate().map(((at, name)) => box(person(name) + if at + 1 < names.len() { comma.trim() })).join(if comma.ends-with(" ") { [ ] })
#let billed(line, comma) = text(fill: soft, line.label + colon) + if comma.ends-with(" ") { [ ] } + names-of(line.names, comma)
#let track-of(card) = text(weight: "bold", fill: rgb(card.colour.edge), card.track)
#let title-of(card) = text(weight: "bold", if card.cancelled { strike(text(fill: soft, card.title)) } else { card.title })
#let as-lines(parts) = parts.filter(part => part != none).join(linebreak())
