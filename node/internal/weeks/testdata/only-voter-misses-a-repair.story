# The only voter of one side learns of the repair, and has the shorter log. It must still start over.
all network 2ms 0
ana start 0s
ana create g1 leader
bob start 0s
ana invite g1 bob
box start 0s
ana mailbox own settles
all wait 3ms
bob/phone say g1 m1
all wait 3ms
ana/phone say g1 m2
ana direct bob
ana say ana+bob m3
ana say g1 m4
ana link
ana convene g1
all wait 50ms
ana ballot g1
ana2 ballot g1
bob ballot g1
ana2 poll ana+bob m5
ana2 say ana+bob m6
all wait 1s
box quit
all wait 3ms
bob backup
all wait 50ms
bob read ana+bob
ana2 say ana+bob m7
all wait 1s
ana2 accept
all wait 4s
bob say ana+bob m8
all settle
all sleep 20m
ana start 0s
box start 0s
ana mailbox g1 settles
dee start 0s
ana invite g1 dee
all heal
all wait 50ms
all wait 3ms
ana/phone ballot g1
dee ballot g1
all wait 4s
ana adjourn g1
all wait 4s
dee poll g1 m9
dee/phone vote m9
dee say g1 m10
bob restore
bob start 0s
cai start 0s
dee invite g1 cai
dee read g1
all wait 4s
cai vote m9
ana file g1 m11
ana accept
all settle
all sleep 120h
bob start 0s
cai start 0s
bob leave g1
all wait 50ms
box start 0s
cai mailbox own settles
ana start 0s
cai backup
ana read g1
all wait 3ms
ana edit m4
bob crash
all wait 1s
ana edit m11
cai reply m4 m12
all wait 3ms
cai accept
ana say ana+bob m13
cai reply m11 m14
ana change-roll g1
all wait 1s
ana crash
all wait 3ms
cai read g1
cai say g1 m15
all wait 1s
all settle
all sleep 72h
ana start 0s
box start 0s
cai start 0s
dee start 0s
all settle
dee edit m10
ana read g1
all wait 50ms
cai vote m9
all wait 50ms
ana crash
all wait 4s
dee vote m9
all wait 50ms
cai read g1
bob start 0s
dee invite g1 bob
all rest 1m0s
all wait 4s
dee forward m14 g1 m16
cai restore
cai start 0s
bob timer ana+bob 168h
bob direct dee
bob say bob+dee m17
all wait 1s
all settle
