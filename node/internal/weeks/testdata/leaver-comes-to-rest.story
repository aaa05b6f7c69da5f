# A device whose Leave is not final does not keep asking for entries that nobody serves it.
all network 200ms 0
ana start 0s
ana create g1 lamport
dee start 0s
ana invite g1 dee
bob start 0s
dee invite g1 bob
bob/phone say g1 m1
dee read g1
ana backup
all rest 1m0s
all wait 50ms
ana link
dee reply m1 m2
ana read g1
all wait 50ms
box start 0s
dee mailbox own settles
all wait 4s
ana2 change-roll g1
bob read g1
ana accept
bob mailbox own settles
all wait 50ms
bob say g1 m3
ana convene g1
all wait 50ms
ana ballot g1
ana2 ballot g1
bob ballot g1
dee ballot g1
ana2 change-roll g1
all sleep 3h
ana start 0s
bob start 0s
box start -3h
dee start 0s
all settle
cai start 0s
ana invite g1 cai
all wait 3ms
ana block cai
all wait 4s
all settle
cai accept
bob edit m3
all wait 4s
cai read g1
dee file g1 m4
ana read g1
dee/phone file g1 m5
bob read g1
all rest 1m0s
all wait 4s
dee/phone delete m5
cai say g1 m6
all wait 1s
cai say g1 m7
all wait 50ms
ana/phone ballot g1
bob ballot g1
cai ballot g1
dee/phone ballot g1
all wait 3ms
ana adjourn g1
dee poll g1 m8
ana file g1 m9
all wait 50ms
all settle
all sleep 120h
ana start 0s
ana2 start 0s
dee start 0s
all settle
ana say g1 m10
all wait 4s
box start 0s
dee mailbox own stores
ana2 say g1 m11
ana poll g1 m12
all wait 3ms
ana accept
ana2 say g1 m13
all wait 3ms
ana2 delete m10
dee reply m13 m14
all wait 4s
all wait 50ms
dee/phone reply m13 m15
ana2 say g1 m16
dee block cai
ana quit
all wait 3ms
ana2 quit
dee vote m8
all wait 4s
dee direct ana
dee say ana+dee m17
all wait 3ms
dee leave g1
all wait 3ms
all sleep 3h
box start 0s
all settle
cai start +3h
cai say g1 m18
all wait 50ms
cai vote m8
cai say g1 m19
dee start 0s
cai invite g1 dee
all wait 50ms
cai backup
ana2 start 0s
cai read g1
all wait 4s
all wait 3ms
cai vote m8
cai/phone say g1 m20
all wait 1s
dee vote m8
all rest 1m0s
