# A removed device does not keep asking a member that admits it without knowing of the removal.
all network 30ms 0.02
ana start 0s
ana create g1 lamport
dee start 0s
ana invite g1 dee
all wait 1s
dee quit
ana file g1 m1
ana timer g1 20s
ana link
all heal
ana remove g1 dee
ana cut
all wait 50ms
ana/phone say g1 m2
ana/phone say g1 m3
ana2 say g1 m4
all wait 50ms
ana/phone reply m3 m5
ana2 edit m4
ana accept
all wait 50ms
ana say g1 m6
ana2 crash
all settle
all sleep 120h
ana start 0s
ana edit m4
ana timer g1 24h
all wait 50ms
ana cut
ana change-roll g1
ana say g1 m7
ana convene g1
all wait 4s
ana ballot g1
all wait 3ms
ana adjourn g1
ana/phone delete m5
ana crash
all wait 4s
ana start 0s
ana convene g1
all wait 50ms
ana ballot g1
all wait 3ms
ana adjourn g1
all wait 50ms
bob start 0s
ana invite g1 bob
all wait 3ms
dee start 0s
bob invite g1 dee
all settle
all sleep 120h
ana2 start 0s
dee start 0s
dee link
dee reply m5 m8
ana2 timer g1 1h
dee backup
all wait 1s
dee restore
dee start 0s
all wait 50ms
dee read g1
all wait 4s
all wait 1s
all wait 4s
dee say g1 m9
dee2/phone reply m7 m10
all wait 4s
all heal
dee2 reply m8 m11
ana2 timer g1 0s
all wait 4s
dee say g1 m12
dee2 poll g1 m13
all wait 1s
all wait 3ms
all settle
all sleep 30h
ana start 0s
dee start 0s
dee2 start 0s
all settle
ana read g1
all wait 3ms
dee2 file g1 m14
all wait 3ms
ana quit
all wait 1s
dee edit m11
all wait 3ms
dee2 say g1 m15
dee2 edit m12
all wait 50ms
dee forward m12 g1 m16
dee2 say g1 m17
all wait 3ms
cai start 0s
dee2 invite g1 cai
all wait 4s
dee say g1 m18
dee2 say g1 m19
all rest 1m0s
