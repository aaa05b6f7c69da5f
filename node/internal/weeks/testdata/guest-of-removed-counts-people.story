# The guest of a removed member learns of a linked device through the mailbox, and cannot read whose it is.
all network 30ms 0
ana start 0s
ana create g1 lamport
dee start 0s
ana invite g1 dee
box start 0s
ana mailbox g1 stores
dee mailbox own stores
all settle
all settle
dee/phone say g1 m1
all wait 4s
dee say g1 m2
dee mailbox own settles
all heal
ana say g1 m3
dee reply m1 m4
ana crash
cai start 0s
dee invite g1 cai
cai say g1 m5
all wait 3ms
dee reply m4 m6
cai link
cai edit m5
all wait 3ms
all settle
all sleep 30h
ana start 0s
box start 0s
ana remove g1 dee
all wait 1s
all wait 4s
ana crash
cai2 start 0s
cai2 crash
ana start 0s
ana read g1
ana direct cai
ana say ana+cai m7
ana say g1 m8
all wait 50ms
cai2 start 0s
bob start 0s
cai2 invite g1 bob
dee start 0s
all wait 3ms
ana read ana+cai
all wait 50ms
ana link
all wait 50ms
all heal
all wait 50ms
ana2 edit m7
all sleep 72h
ana start 0s
ana2 start 0s
box start 0s
cai start 0s
cai2 start 0s
all settle
