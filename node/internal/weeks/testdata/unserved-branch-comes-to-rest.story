# Members do not keep asking each other for an entry of a removed device that nobody serves.
all network 200ms 0
ana start 0s
ana create g1 lamport
dee start 0s
ana invite g1 dee
box start 0s
ana mailbox g1 stores
ana convene g1
all wait 4s
ana ballot g1
dee ballot g1
all settle
ana ballot g1
dee ballot g1
all wait 3ms
ana adjourn g1
all wait 3ms
ana timer g1 20s
ana say g1 m1
all wait 4s
dee accept
ana/phone say g1 m2
all wait 1s
dee forward m1 g1 m3
ana say g1 m4
all wait 4s
dee file g1 m5
all settle
all wait 3ms
dee say g1 m6
all wait 4s
dee say g1 m7
dee file g1 m8
all wait 50ms
all settle
all sleep 20m
ana start 0s
box start 0s
dee start 0s
all settle
dee unblock
all wait 1s
dee forward m7 g1 m9
dee edit m8
all wait 4s
all settle
dee forward m7 g1 m10
all wait 50ms
dee direct ana
dee say ana+dee m11
ana delete m7
all wait 4s
ana say ana+dee m12
dee delete m8
all wait 3ms
dee link
ana remove g1 dee
all wait 50ms
ana mailbox g1 stores
dee timer ana+dee 20s
all rest 1m0s
