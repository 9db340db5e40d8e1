// Minutes of a meeting: when, who was there, then item by item what was said and resolved, then annexes.
#import "page.typ": content, page-of-ours, prose
#show: page-of-ours

#text(weight: "bold", content.sender)

= #sys.inputs.title
#content.body \
#content.when \
#content.where#if content.called != "" [ \ #content.called]

#content.stands#if content.number != "" [, #content.number]

#for group in content.people [
  *#group.heading:* #group.names

]
#for (index, item) in content.items.enumerate() [
  == #(index + 1). #item.title
  #prose(item.paragraphs)
  #if item.stepped_out != "" [
    #emph(item.stepped_out)

  ]
  #for resolution in item.resolutions [
    #block(inset: (left: 1em), stroke: (left: 1.5pt + luma(120)))[
      *#resolution.heading* \
      #resolution.text
      #for vote in resolution.votes [\ #vote]
      #if resolution.owner != "" [\ #emph(resolution.owner)]
    ]
  ]
]
#for annex in content.annexes [
  == #annex.heading
  #for row in annex.numbers [#row.name: #row.value \ ]
]
