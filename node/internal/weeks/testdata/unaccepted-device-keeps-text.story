# A device that a removed person has linked is not accepted, so a deletion never becomes final there.
# The mailbox, which has accepted the device, stops offering its entries to the leader.
all network 200ms 0
ana start 0s
ana create g1 leader
cai start 0s
ana invite g1 cai
box start 0s
ana mailbox g1 stores
cai read g1
cai say g1 m1
all wait 1s
ana accept
cai forward m1 g1 m2
all wait 4s
ana/phone say g1 m3
all wait 50ms
ana/phone say g1 m4
all wait 1s
cai edit m1
cai/phone file g1 m5
all wait 50ms
cai read g1
all wait 4s
cai say g1 m6
cai crash
ana crash
ana start 0s
ana delete m6
cai start 0s
all wait 3ms
ana remove g1 cai
ana say g1 m7
all sleep 20m
cai start 0s
all wait 50ms
all wait 4s
cai create g2 leader
cai/phone say g2 m8
all wait 1s
all heal
all wait 50ms
cai link
all wait 4s
cai2 unblock
cai/phone delete m8
all wait 4s
cai say g2 m9
all wait 4s
all wait 4s
cai2 edit m9
all wait 50ms
cai2 timer g2 168h
cai reply m9 m10
cai2 convene g2
all wait 50ms
cai/phone ballot g2
cai2/phone ballot g2
all wait 4s
all sleep 3h
ana start 0s
box start -3h
cai start 0s
cai2 start 0s
cai backup
cai mailbox g2 stores
all wait 50ms
cai2 cut
cai ballot g2
cai2 ballot g2
all wait 4s
cai2 adjourn g2
cai say g2 m11
box crash
cai timer g2 24h
cai backup
cai cut
cai2 edit m9
all wait 3ms
cai accept
ana accept
cai2 read g2
cai2 delete m10
all wait 50ms
all wait 4s
all sleep 200h
ana start 0s
cai start 0s
cai2 start 0s
cai accept
ana say g1 m12
ana/phone say g1 m13
all wait 4s
cai2 file g2 m14
cai reply m9 m15
cai convene g2
all wait 50ms
cai ballot g2
cai2 ballot g2
all wait 3ms
cai adjourn g2
all wait 50ms
ana say g1 m16
cai timer g2 0s
cai2 delete m10
all wait 50ms
ana change-roll g1
ana accept
ana read g1
all wait 1s
box start 0s
ana/phone say g1 m17
all wait 3ms
ana/phone delete m13
all wait 3ms
all settle
box start 0s
all heal
all settle
all rest 1m
