# An heir starts over after its phone user has written a reply. The reply must appear once, with its quote.
all network 30ms 0
ana start 0s
ana create g1 leader
bob start 0s
ana invite g1 bob
all wait 4s
bob backup
ana timer g1 20s
bob backup
all wait 50ms
ana read g1
bob backup
all wait 50ms
all heal
all wait 50ms
bob say g1 m1
all wait 50ms
ana backup
ana reply m1 m2
all wait 3ms
bob link
all wait 50ms
bob2 read g1
cai start 0s
ana invite g1 cai
all wait 50ms
bob delete m1
all wait 50ms
all settle
all sleep 200h
bob start 0s
all settle
bob say g1 m3
bob block cai
all wait 50ms
bob read g1
bob file g1 m4
all wait 50ms
dee start 0s
bob invite g1 dee
bob backup
all wait 4s
all heal
bob restore
bob start 0s
all wait 3ms
bob create g2 lamport
bob/phone file g1 m5
bob delete m3
all wait 50ms
box start 0s
dee mailbox own settles
all wait 50ms
dee quit
all heal
all wait 50ms
all settle
all sleep 20m
ana start 0s
bob start -3h
box start 0s
dee start 0s
all settle
dee read g1
bob poll g2 m6
all wait 4s
all rest 1m0s
all wait 1s
ana delete m3
all wait 3ms
all wait 3ms
ana forward m2 g1 m7
all wait 1s
ana restore
ana start 0s
ana reply m3 m8
all wait 3ms
ana quit
all heal
bob say g2 m9
bob vote m6
all wait 1s
all heal
all settle
all sleep 120h
ana start 0s
box start 0s
all settle
ana edit m8
ana forward m4 g1 m10
all settle
all wait 1s
ana/phone say g1 m11
ana remove g1 bob
ana file g1 m12
all wait 50ms
ana mailbox g1 stores
all wait 50ms
ana/phone file g1 m13
all wait 3ms
ana forward m11 g1 m14
all wait 50ms
all wait 3ms
ana/phone reply m11 m15
ana/phone say g1 m16
all wait 1s
ana/phone edit m13
all wait 3ms
all wait 3ms
bob start 0s
ana invite g1 bob
