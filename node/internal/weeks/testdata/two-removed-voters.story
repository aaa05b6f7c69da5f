# Both voters are computers of a removed person, and each knows only of its own removal.
all network 200ms 0.02
ana start 0s
ana create g1 lamport
dee start 0s
ana invite g1 dee
ana read g1
all heal
all wait 4s
dee direct ana
dee say ana+dee m1
all wait 3ms
ana say g1 m2
ana change-roll g1
ana backup
ana file ana+dee m3
dee say ana+dee m4
dee accept
ana say ana+dee m5
ana cut
all wait 3ms
ana change-roll g1
ana restore
ana start 0s
all heal
all sleep 72h
ana start 0s
dee start 0s
all settle
ana say ana+dee m6
dee link
dee read g1
all wait 1s
dee2 say g1 m7
all wait 50ms
ana change-roll g1
dee2 file g1 m8
dee say ana+dee m9
dee poll ana+dee m10
all wait 50ms
all heal
dee2 accept
all wait 3ms
dee2 say g1 m11
dee2 say g1 m12
all wait 50ms
dee2 say g1 m13
all wait 4s
dee poll g1 m14
all wait 3ms
ana say ana+dee m15
all wait 1s
all settle
all sleep 200h
ana start 0s
all settle
ana read g1
ana say ana+dee m16
all wait 50ms
ana file ana+dee m17
all wait 50ms
all wait 50ms
ana accept
ana edit m17
all wait 50ms
all wait 1s
ana say ana+dee m18
ana remove g1 dee
ana read g1
all wait 3ms
ana file ana+dee m19
all heal
ana edit m19
ana timer ana+dee 24h
all rest 1m0s
all settle
all sleep 30h
dee start 0s
dee2 start 0s
dee say ana+dee m20
dee file ana+dee m21
dee2 say ana+dee m22
dee2 say ana+dee m23
all wait 4s
all wait 3ms
dee edit m23
dee forward m20 ana+dee m24
all wait 4s
dee2 file ana+dee m25
all wait 3ms
dee read ana+dee
box start 0s
dee2 mailbox own stores
ana start 0s
all wait 4s
dee2 say ana+dee m26
all wait 3ms
ana/phone say g1 m27
all wait 3ms
ana change-roll g1
all rest 1m0s
