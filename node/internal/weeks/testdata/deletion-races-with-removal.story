# A mailbox does not erase a message whose deletion it lacks, when the author is removed at that moment.
all network 30ms 0
ana start 0s
ana create g1 lamport
bob start 0s
ana invite g1 bob
box start 0s
ana mailbox g1 settles
cai start 0s
bob invite g1 cai
cai say g1 m1
cai unblock
all settle
bob accept
cai unblock
all wait 4s
ana link
cai say g1 m2
all wait 50ms
ana/phone say g1 m3
ana delete m2
all wait 50ms
ana say g1 m4
all wait 50ms
cai direct ana
cai say ana+cai m5
bob direct cai
bob say bob+cai m6
bob quit
dee start 0s
ana invite g1 dee
all settle
all wait 4s
cai poll g1 m7
all settle
all sleep 20m
ana start 0s
box start -3h
all settle
ana file g1 m8
ana say ana+cai m9
ana say g1 m10
ana say g1 m11
ana crash
all wait 1s
dee start 0s
all settle
dee/phone say g1 m12
all wait 3ms
all settle
all wait 3ms
all settle
dee quit
all wait 1s
ana start 0s
ana convene g1
all wait 4s
ana ballot g1
all wait 3ms
ana adjourn g1
all settle
all wait 1s
ana say g1 m13
all wait 4s
all settle
all wait 3ms
all sleep 20m
ana start 0s
bob start 0s
box start 0s
dee start 0s
cai start 0s
dee/phone delete m12
cai accept
all wait 50ms
ana remove g1 dee
all wait 4s
cai poll ana+cai m14
all wait 3ms
ana/phone say g1 m15
all wait 1s
cai poll bob+cai m16
all wait 3ms
all settle
