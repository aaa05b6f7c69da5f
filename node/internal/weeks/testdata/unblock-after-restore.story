# An unblock wins over the same block when that arrives again from a letter.
all network 30ms 0
ana start 0s
ana create g1 lamport
cai start 0s
ana invite g1 cai
box start 0s
ana mailbox g1 settles
ana timer g1 1h
all wait 3ms
all wait 3ms
cai link
ana mailbox own stores
cai2/phone poll g1 m1
cai2 say g1 m2
cai2/phone delete m1
ana crash
cai2/phone delete m1
all wait 1s
dee start 0s
cai2 invite g1 dee
dee mailbox own stores
bob start 0s
cai invite g1 bob
all wait 1s
bob poll g1 m3
all wait 1s
all wait 4s
cai edit m2
all wait 50ms
all settle
all sleep 3h
bob start 0s
box start 0s
dee start 0s
all wait 50ms
bob crash
dee say g1 m4
dee vote m1
dee/phone reply m2 m5
dee read g1
dee forward m5 g1 m6
dee file g1 m7
all wait 50ms
dee delete m4
dee file g1 m8
dee create g2 lamport
all wait 4s
dee change-roll g2
all wait 4s
dee vote m3
ana start 0s
dee direct cai
dee say cai+dee m9
all wait 4s
dee timer cai+dee 24h
all wait 50ms
all settle
all sleep 72h
box start -8760h
cai2 start 0s
cai2 backup
all settle
cai2 block dee
all wait 1s
cai2 say cai+dee m10
cai2 edit m2
all wait 1s
cai2 edit m2
cai2 vote m3
all wait 50ms
cai2 say cai+dee m11
all wait 3ms
all wait 1s
cai2 crash
bob start 0s
cai2 restore
cai2 start -240h
cai2 crash
bob mailbox own settles
bob forward m6 g1 m12
bob/phone file g1 m13
all settle
all sleep 200h
box start 0s
cai2 start 0s
ana start 0s
cai2/phone say g1 m14
all wait 3ms
all wait 3ms
cai2 say g1 m15
all settle
ana timer g1 24h
all wait 1s
all wait 50ms
all wait 50ms
cai2 cut
all wait 3ms
box quit
ana/phone say g1 m16
ana say g1 m17
all wait 50ms
all heal
all wait 4s
box start 0s
cai2 mailbox own settles
