# During a repair, the other side's leader is elected in the term after the creator's. The creator must still see the split.
all network 2ms 0
ana start 0s
ana create g1 leader
dee start 0s
ana invite g1 dee
box start 0s
ana mailbox own settles
all wait 3ms
ana crash
dee file g1 m1
dee say g1 m2
all wait 50ms
dee unblock
dee edit m2
dee reply m2 m3
all wait 1s
dee read g1
dee create g2 lamport
all wait 1s
bob start 0s
dee invite g1 bob
all wait 1s
dee delete m2
all wait 1s
dee say g1 m4
bob read g1
dee quit
all sleep 3h
box start 0s
dee start 0s
all settle
dee reply m3 m5
dee delete m5
all wait 1s
dee read g2
dee backup
all wait 50ms
dee convene g2
all wait 4s
dee ballot g2
dee/phone ballot g2
all wait 4s
dee adjourn g2
dee say g2 m6
all wait 50ms
dee read g2
all wait 4s
ana start 0s
cai start 0s
ana invite g1 cai
dee crash
all wait 50ms
cai mailbox own stores
all rest 1m0s
cai say g1 m7
all wait 50ms
cai/phone file g1 m8
all wait 4s
ana read g1
all wait 1s
all settle
all sleep 30h
ana start 0s
box start 0s
cai start 0s
all settle
dee start 0s
all wait 4s
cai read g1
ana convene g1
all wait 4s
ana ballot g1
cai ballot g1
dee/phone ballot g1
all settle
all wait 4s
dee say g1 m9
dee edit m4
ana poll g1 m10
all wait 50ms
cai leave g1
dee say g2 m11
all wait 4s
ana forward m5 g1 m12
cai link
dee read g1
ana say g1 m13
all wait 3ms
bob start 0s
all settle
all sleep 20m
ana start 0s
box start 0s
cai start 0s
cai2 start 0s
dee start 0s
dee restore
dee start 0s
all wait 3ms
dee invite g2 cai
cai unblock
cai say g2 m14
cai2 edit m14
all wait 3ms
all wait 3ms
dee backup
all wait 1s
cai backup
all settle
all wait 3ms
dee reply m11 m15
dee restore
dee start +8760h
cai say g2 m16
ana say g1 m17
all rest 1m0s
cai2 reply m11 m18
all wait 50ms
