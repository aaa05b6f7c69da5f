# A restored device waits to repeat its Leave. Meanwhile, it must not admit a newly linked device.
all network 200ms 0
ana start 0s
ana create g1 leader
bob start 0s
ana invite g1 bob
box start 0s
ana mailbox g1 stores
ana say g1 m1
ana reply m1 m2
bob direct ana
bob say ana+bob m3
bob reply m1 m4
all wait 50ms
all wait 4s
ana timer g1 24h
all wait 1s
bob delete m3
all wait 3ms
ana unblock
all wait 50ms
bob create g3 leader
all wait 4s
ana delete m2
all wait 50ms
ana block bob
bob change-roll g3
bob backup
ana file ana+bob m5
ana change-roll g1
all wait 4s
bob block ana
all settle
all sleep 20m
box start 0s
ana start 0s
ana say g1 m6
ana delete m2
ana read ana+bob
all wait 4s
bob restore
bob start 0s
all heal
all wait 1s
bob read ana+bob
all wait 3ms
all settle
all wait 3ms
bob say ana+bob m7
all wait 3ms
bob reply m5 m8
bob leave g1
all wait 4s
bob read g3
bob link
bob2 mailbox own stores
ana edit m6
all wait 50ms
bob say ana+bob m9
all settle
all sleep 72h
box start 0s
all settle
bob start 0s
bob edit m7
all heal
bob timer g3 1h
all wait 3ms
bob say ana+bob m10
bob timer ana+bob 24h
all wait 3ms
bob edit m8
bob change-roll g3
all rest 1m0s
bob file g3 m11
all wait 4s
bob convene g3
all wait 50ms
bob/phone ballot g3
all wait 4s
bob adjourn g3
all wait 50ms
bob backup
bob forward m9 g3 m12
bob say ana+bob m13
all wait 4s
all settle
all sleep 20m
box start 0s
bob start 0s
bob timer g3 0s
bob cut
all settle
bob cut
bob file g3 m14
all wait 3ms
bob quit
ana start 0s
ana timer g1 20s
ana forward m13 ana+bob m15
ana file ana+bob m16
ana backup
ana say ana+bob m17
all wait 4s
ana link
ana2 reply m16 m18
ana2 say g1 m19
all settle
