# A computer is off for a few seconds, and starts with a date that is 3 hours slow. Correcting the date must not cut a timer short.
all network 30ms 0
ana start 0s
ana create g1 lamport
bob start 0s
ana invite g1 bob
bob crash
all wait 1s
all settle
all wait 1s
ana timer g1 24h
all wait 1s
all wait 50ms
ana crash
all wait 3ms
ana start 0s
ana file g1 m1
ana reply m1 m2
ana file g1 m3
ana poll g1 m4
ana edit m1
ana timer g1 20s
ana say g1 m5
all wait 50ms
ana reply m5 m6
all wait 1s
all rest 1m0s
bob start 0s
all wait 4s
ana change-roll g1
all wait 1s
all settle
all sleep 200h
ana start 0s
ana/phone poll g1 m7
all wait 1s
ana remove g1 bob
ana say g1 m8
all wait 1s
ana/phone file g1 m9
all wait 4s
ana forward m9 g1 m10
ana file g1 m11
dee start 0s
ana invite g1 dee
all settle
all wait 50ms
dee/phone file g1 m12
dee/phone say g1 m13
cai start 0s
ana invite g1 cai
all rest 1m0s
ana say g1 m14
ana file g1 m15
dee file g1 m16
dee poll g1 m17
all wait 50ms
cai cut
all wait 3ms
all sleep 3h
bob start 0s
cai start 0s
dee start 0s
all settle
cai poll g1 m18
dee reply m16 m19
cai poll g1 m20
all wait 50ms
dee say g1 m21
all wait 50ms
cai reply m19 m22
dee forward m19 g1 m23
all wait 4s
cai say g1 m24
dee file g1 m25
all wait 3ms
cai reply m24 m26
all wait 1s
all wait 3ms
cai poll g1 m27
all wait 3ms
all settle
all wait 50ms
all sleep 30h
ana start 0s
bob start 0s
dee start 0s
all settle
all wait 50ms
ana crash
all wait 4s
all settle
all wait 4s
dee file g1 m28
all heal
ana start -3h
all wait 3ms
all wait 50ms
ana convene g1
all wait 50ms
ana ballot g1
dee ballot g1
all wait 4s
ana adjourn g1
dee invite g1 bob
ana accept
bob leave g1
all wait 1s
cai start 0s
all settle
cai say g1 m29
