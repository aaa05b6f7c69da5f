# An invite that is entered while an earlier admission comes to nothing is used for the next request.
all network 30ms 0
ana start 0s
ana create g1 lamport
bob start 0s
ana invite g1 bob
all wait 1s
all rest 1m0s
cai start 0s
ana invite g1 cai
all wait 1s
ana unblock
all wait 3ms
cai crash
bob file g1 m1
all wait 50ms
bob edit m1
all wait 3ms
ana unblock
all wait 1s
bob/phone file g1 m2
bob read g1
ana say g1 m3
all wait 50ms
cai start 0s
cai say g1 m4
all wait 1s
bob cut
dee start 0s
ana invite g1 dee
ana say g1 m5
all wait 1s
all rest 1m0s
all sleep 3h
ana start 0s
cai start 0s
ana poll g1 m6
ana read g1
ana remove g1 bob
all wait 50ms
cai read g1
cai say g1 m7
all wait 50ms
all heal
cai backup
cai/phone reply m4 m8
all wait 50ms
ana say g1 m9
all wait 1s
cai say g1 m10
all wait 1s
ana cut
ana read g1
ana link
cai unblock
ana convene g1
all wait 4s
ana/phone ballot g1
ana2 ballot g1
cai ballot g1
all wait 4s
ana adjourn g1
all wait 4s
cai link
ana2 accept
ana2 remove g1 cai
all settle
all sleep 200h
ana start 0s
ana2 start 0s
bob start 0s
cai start 0s
dee start 0s
dee read g1
ana invite g1 cai
all wait 50ms
ana2 say g1 m11
ana2/phone say g1 m12
cai say g1 m13
cai2 start 0s
cai accept
dee say g1 m14
dee say g1 m15
all wait 4s
dee link
all wait 1s
cai say g1 m16
ana quit
all wait 1s
cai2 say g1 m17
dee2 invite g1 bob
all wait 50ms
cai say g1 m18
all sleep 200h
ana2 start 0s
cai start 0s
dee start 0s
dee2 start 0s
all settle
box start 0s
dee mailbox own stores
all wait 4s
dee vote m6
all wait 50ms
dee2 say g1 m19
ana2 remove g1 cai
cai mailbox own settles
cai restore
cai start 0s
all wait 50ms
all wait 1s
dee2 say g1 m20
dee2 read g1
ana2 invite g1 cai
