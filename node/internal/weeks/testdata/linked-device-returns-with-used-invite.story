# A linked device follows its owner back into a group, although it still has the invite that it used the first time.
all network 2ms 0
ana start 0s
ana create g1 lamport
dee start 0s
ana invite g1 dee
box start 0s
ana mailbox g1 stores
dee mailbox own stores
dee backup
box crash
box start 0s
dee say g1 m1
cai start 0s
dee invite g1 cai
dee say g1 m2
all settle
all wait 3ms
cai accept
all wait 3ms
cai say g1 m3
dee link
all wait 4s
all settle
all sleep 30h
ana start 0s
dee2 start 0s
all settle
ana direct dee
ana say ana+dee m4
all wait 50ms
dee2 say ana+dee m5
all rest 1m0s
all wait 1s
dee2 block ana
all heal
all wait 1s
dee start 0s
dee say g1 m6
ana unblock
dee leave g1
all wait 3ms
dee2 edit m5
box start 0s
dee2 mailbox own settles
bob start 0s
ana invite g1 bob
bob direct ana
bob say ana+bob m7
all sleep 200h
ana start -8760h
bob start 0s
box start 0s
cai start 0s
dee start 0s
dee2 start +8760h
bob create g4 lamport
all wait 3ms
bob/phone say g1 m8
ana say ana+dee m9
cai say g1 m10
dee2 edit m5
dee backup
all wait 4s
dee edit m5
all wait 4s
dee crash
cai edit m10
ana link
all wait 50ms
ana convene g1
all wait 4s
ana/phone ballot g1
ana2 ballot g1
bob ballot g1
cai ballot g1
all settle
ana/phone ballot g1
ana2 ballot g1
bob ballot g1
cai ballot g1
all wait 3ms
ana2 adjourn g1
all wait 4s
ana2 say ana+bob m11
all wait 1s
ana timer ana+bob 20s
cai edit m3
bob forward m11 ana+bob m12
all wait 50ms
all settle
all sleep 3h
ana2 start 0s
cai start 0s
dee start 0s
ana2 reply m9 m13
ana2 convene g1
all wait 50ms
ana2 ballot g1
cai ballot g1
ana2 block bob
ana2 timer ana+bob 1h
cai invite g1 dee
all settle
ana2 say g1 m14
all wait 50ms
cai direct bob
cai say bob+cai m15
all wait 1s
ana2 crash
cai file g1 m16
all wait 1s
cai say g1 m17
cai accept
dee cut
all wait 50ms
all wait 4s
dee timer ana+dee 0s
all settle
