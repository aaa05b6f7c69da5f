# A restored device starts the timer of a message of its earlier instance as soon as members have the message.
all network 30ms 0
ana start 0s
ana create g1 lamport
cai start 0s
ana invite g1 cai
ana crash
all wait 50ms
cai direct ana
cai say ana+cai m1
all wait 1s
cai edit m1
cai unblock
all wait 50ms
cai timer ana+cai 24h
cai delete m1
cai delete m1
all wait 1s
cai say ana+cai m2
cai say ana+cai m3
all wait 1s
cai crash
ana start 0s
ana reply m2 m4
ana say ana+cai m5
ana edit m4
all wait 1s
all settle
all sleep 200h
ana start 0s
ana timer g1 168h
ana convene g1
all wait 4s
ana ballot g1
all wait 4s
ana adjourn g1
ana delete m4
all wait 4s
dee start 0s
ana invite g1 dee
all wait 3ms
ana poll g1 m6
cai start 0s
all wait 4s
cai say ana+cai m7
dee poll g1 m8
all wait 1s
all settle
cai timer ana+cai 0s
ana change-roll g1
all wait 50ms
dee say g1 m9
all wait 4s
bob start 0s
dee invite g1 bob
bob unblock
cai delete m7
all wait 4s
dee read g1
cai timer ana+cai 20s
all settle
all sleep 30h
bob start 0s
bob/phone reply m9 m10
all wait 50ms
bob file g1 m11
bob vote m6
bob backup
all wait 4s
bob say g1 m12
all wait 50ms
bob say g1 m13
bob/phone vote m6
all wait 1s
bob/phone say g1 m14
bob restore
bob start 0s
bob/phone edit m14
bob cut
bob say g1 m15
all rest 1m0s
bob poll g1 m16
all settle
all sleep 72h
ana start 0s
bob start 0s
ana file ana+cai m17
ana vote m8
bob edit m13
all wait 50ms
bob create g3 leader
bob crash
ana file ana+cai m18
all wait 50ms
ana vote m8
ana link
all wait 4s
dee start 0s
all wait 50ms
ana edit m18
all wait 3ms
ana2/phone say g1 m19
ana read g1
ana2 say ana+cai m20
cai start 0s
ana convene g1
all wait 50ms
ana ballot g1
ana2/phone ballot g1
cai ballot g1
dee ballot g1
all wait 3ms
ana adjourn g1
ana say ana+cai m21
ana forward m18 g1 m22
all settle
