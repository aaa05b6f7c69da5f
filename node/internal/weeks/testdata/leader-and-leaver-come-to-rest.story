# A leader whose only other voter online has left rests until the absent voter returns.
all network 2ms 0
ana start 0s
ana create g1 lamport
bob start 0s
ana invite g1 bob
dee start 0s
bob invite g1 dee
ana/phone say g1 m1
all wait 1s
all wait 50ms
all wait 4s
all heal
all wait 1s
all settle
ana convene g1
all wait 50ms
ana ballot g1
bob ballot g1
dee ballot g1
all wait 3ms
ana adjourn g1
ana timer g1 24h
all wait 50ms
bob say g1 m2
bob forward m1 g1 m3
ana say g1 m4
all wait 50ms
box start 0s
dee mailbox own stores
ana poll g1 m5
all wait 3ms
bob link
all settle
all sleep 20m
ana start -8760h
bob start 0s
box start 0s
all settle
cai start 0s
bob invite g1 cai
cai say g1 m6
bob2 start 0s
bob leave g1
cai vote m5
box quit
all wait 3ms
ana edit m4
cai reply m2 m7
all wait 1s
cai delete m7
bob2 cut
all heal
ana say g1 m8
all wait 4s
all rest 1m0s
