# In a split room, the blocked members neither offer their messages without end, nor warn of a stall.
all network 200ms 0
ana start 0s
ana create g1 leader
bob start 0s
ana invite g1 bob
bob read g1
ana say g1 m1
all wait 50ms
bob/phone say g1 m2
bob backup
ana accept
all wait 1s
bob cut
ana say g1 m3
bob backup
all wait 3ms
ana cut
bob/phone edit m2
dee start 0s
ana invite g1 dee
dee leave g1
all wait 50ms
bob read g1
all wait 50ms
bob create g2 lamport
ana change-roll g1
all wait 1s
ana edit m3
all settle
all sleep 3h
ana start -3h
ana say g1 m4
all wait 50ms
ana remove g1 bob
ana timer g1 1h
cai start 0s
ana invite g1 cai
ana quit
cai read g1
all rest 1m0s
all wait 3ms
all wait 1s
bob start 0s
cai invite g1 bob
cai quit
box start 0s
bob mailbox own settles
all wait 50ms
dee start 0s
bob invite g1 dee
all wait 3ms
bob invite g2 dee
bob mailbox g2 settles
bob create g3 leader
bob crash
all wait 1s
all settle
all sleep 120h
bob start 0s
cai start 0s
dee start 0s
dee link
dee read g2
all wait 4s
all wait 1s
dee say g1 m5
all wait 50ms
dee read g2
dee quit
all wait 1s
bob restore
bob start 0s
all heal
all settle
cai say g1 m6
all wait 3ms
dee start 0s
box start 0s
bob read g3
all wait 1s
cai block bob
all wait 3ms
all settle
all sleep 30h
bob start 0s
box start 0s
cai start 0s
dee2 start 0s
bob mailbox g2 stores
cai cut
bob timer g3 20s
box quit
all wait 1s
ana start 0s
bob invite g2 ana
all wait 4s
ana invite g2 cai
all wait 3ms
cai accept
dee2 backup
bob say g2 m7
all wait 4s
dee2 edit m5
all wait 4s
dee start 0s
all wait 1s
all rest 1m0s
