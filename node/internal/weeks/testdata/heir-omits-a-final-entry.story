# An heir closes an epoch below an entry that is final at the creator, who then recovers the room.
all network 30ms 0
ana start 0s
ana create g1 lamport
cai start 0s
ana invite g1 cai
box start 0s
ana mailbox own stores
cai block ana
ana crash
all wait 50ms
cai/phone file g1 m1
cai say g1 m2
all wait 3ms
ana start +8760h
all settle
ana convene g1
all wait 4s
ana ballot g1
cai ballot g1
all wait 3ms
ana adjourn g1
all wait 50ms
all wait 1s
all heal
all wait 3ms
cai say g1 m4
all wait 4s
cai edit m2
all wait 1s
all wait 50ms
ana crash
all wait 4s
ana start 0s
cai link
all settle
all sleep 20m
ana start 0s
box start +240h
cai2 start 0s
all settle
cai2 say g1 m7
all wait 1s
all wait 50ms
all wait 3ms
all settle
cai2 say g1 m9
all wait 3ms
cai2 mailbox own settles
all wait 50ms
cai2 reply m7 m11
cai2 backup
all wait 4s
box quit
ana quit
cai2/phone say g1 m14
cai2 cut
all wait 1s
all settle
all sleep 30h
box start 0s
cai start 0s
all settle
all wait 3ms
cai mailbox own stores
cai2 restore
cai2 start 0s
all wait 1s
cai cut
cai read g1
all wait 3ms
cai2 say g1 m16
all wait 50ms
all wait 4s
cai file g1 m17
all wait 4s
all wait 1s
all wait 50ms
cai say g1 m19
all wait 50ms
all settle
all sleep 120h
box start 0s
cai2 start 0s
all wait 3ms
cai start 0s
all wait 50ms
box quit
cai2 quit
all wait 3ms
cai reply m19 m22
cai say g1 m23
cai edit m22
all wait 3ms
all heal
all wait 4s
