# A restored administrator removes a person whose new device it had known. That device learns that it is not accepted.
all network 200ms 0
ana start 0s
ana create g1 leader
dee start 0s
ana invite g1 dee
all heal
dee crash
all wait 3ms
all rest 1m0s
ana change-roll g1
ana say g1 m1
all wait 4s
ana block dee
all wait 1s
all wait 50ms
ana/phone file g1 m2
ana say g1 m3
all wait 50ms
all wait 1s
ana reply m2 m4
ana quit
ana start 0s
ana block dee
ana reply m1 m5
ana say g1 m6
ana change-roll g1
ana/phone say g1 m7
all settle
all sleep 30h
ana start 0s
ana direct dee
ana say ana+dee m8
all heal
ana backup
ana quit
all wait 4s
dee start 0s
dee backup
all wait 4s
dee file g1 m9
dee say ana+dee m10
all rest 1m0s
all wait 4s
dee file g1 m11
dee link
dee2 crash
dee edit m10
dee say ana+dee m12
dee say ana+dee m13
all wait 50ms
dee read g1
all sleep 200h
ana start 0s
ana read g1
ana crash
ana start 0s
ana read ana+dee
ana timer g1 20s
ana file ana+dee m14
all wait 4s
dee2 start 0s
ana crash
dee2 crash
all wait 1s
ana start 0s
all heal
all wait 1s
dee restore
dee start 0s
dee forward m12 g1 m15
box start 0s
dee mailbox own stores
dee mailbox own settles
ana say g1 m16
ana say g1 m17
all wait 3ms
dee poll g1 m18
all wait 4s
all settle
all sleep 3h
box start 0s
all settle
ana start 0s
ana say ana+dee m19
all wait 1s
ana say ana+dee m20
ana file g1 m21
ana say g1 m22
ana file ana+dee m23
ana restore
ana start 0s
all wait 1s
ana remove g1 dee
ana say g1 m24
ana vote m18
all wait 4s
box crash
all wait 3ms
ana/phone say g1 m25
ana file g1 m26
ana say ana+dee m27
all wait 50ms
ana reply m24 m28
ana crash
all wait 3ms
ana start 0s
all settle
