# A device with a slow date starts a timer and crashes. The correction of its date must not end that timer.
all network 200ms 0.02
ana start 0s
ana create g1 lamport
dee start 0s
ana invite g1 dee
box start 0s
ana mailbox g1 settles
ana/phone say g1 m1
ana mailbox g1 settles
dee reply m1 m2
all wait 50ms
dee say g1 m3
dee direct ana
dee say ana+dee m4
all wait 3ms
ana mailbox g1 settles
dee leave g1
dee reply m4 m5
ana file g1 m6
dee read ana+dee
all wait 3ms
all settle
dee say ana+dee m7
all wait 50ms
ana mailbox own stores
all wait 50ms
dee unblock
all wait 50ms
ana say g1 m8
dee say ana+dee m9
all settle
all sleep 20m
ana start 0s
box start 0s
all settle
ana quit
dee start 0s
dee timer ana+dee 24h
ana start 0s
dee timer ana+dee 24h
all wait 3ms
dee link
all wait 50ms
dee2 read ana+dee
all wait 50ms
dee2 accept
ana file ana+dee m10
dee2 create g3 leader
dee file ana+dee m11
dee2 change-roll g3
dee read g3
dee convene g3
all wait 4s
dee/phone ballot g3
dee2 ballot g3
all wait 3ms
dee adjourn g3
bob start 0s
dee2 invite g3 bob
dee2 accept
dee2 change-roll g3
all wait 50ms
dee2 cut
all settle
all sleep 72h
ana start 0s
bob start 0s
box start 0s
dee start 0s
dee forward m7 ana+dee m12
all wait 4s
dee timer g3 24h
ana timer ana+dee 1h
all wait 4s
bob mailbox own stores
dee timer g3 0s
bob/phone say g3 m13
all wait 1s
dee say ana+dee m14
all settle
ana say ana+dee m15
dee convene g3
all wait 4s
bob ballot g3
dee ballot g3
all wait 4s
dee adjourn g3
dee reply m12 m16
dee reply m16 m17
cai start 0s
bob invite g3 cai
dee mailbox g3 settles
dee/phone say g3 m18
dee/phone say g3 m19
all settle
all sleep 200h
box start 0s
cai start 0s
dee2 start -240h
all settle
ana start 0s
cai invite g3 ana
dee2 direct cai
dee2 say cai+dee m20
all wait 1s
cai crash
all wait 3ms
dee2 create g5 leader
all wait 4s
ana mailbox g1 settles
all wait 1s
ana timer ana+dee 0s
ana say g3 m21
ana convene g1
all wait 50ms
ana/phone ballot g1
dee2 file g5 m22
ana read g3
all wait 3ms
dee2 timer ana+dee 1h
all wait 1s
dee2 crash
all wait 1s
ana say ana+dee m23
all wait 1s
ana change-roll g1
ana read g1
ana link
all wait 50ms
all settle
