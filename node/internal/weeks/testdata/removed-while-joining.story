# A device is shown its removal while it is still joining, and then gets the history from its owner's other device.
all network 2ms 0
ana start 0s
ana create g1 lamport
dee start 0s
ana invite g1 dee
ana block dee
all wait 1s
all wait 1s
dee crash
all wait 3ms
dee start 0s
all wait 4s
ana file g1 m1
dee file g1 m2
all wait 3ms
dee say g1 m3
all wait 3ms
dee say g1 m4
all wait 1s
dee edit m3
ana say g1 m5
all settle
all sleep 3h
all settle
ana start +8760h
ana delete m4
all wait 4s
ana edit m5
all wait 3ms
ana accept
ana edit m1
ana change-roll g1
all wait 3ms
ana/phone reply m2 m6
ana poll g1 m7
ana read g1
all wait 4s
ana file g1 m8
ana timer g1 20s
all wait 4s
ana delete m7
dee start 0s
all wait 3ms
ana/phone say g1 m9
ana forward m8 g1 m10
all settle
all sleep 72h
dee start 0s
all wait 4s
dee/phone file g1 m11
dee vote m7
all wait 50ms
dee say g1 m12
all rest 1m0s
dee edit m4
all wait 3ms
ana start 0s
all wait 3ms
dee crash
all wait 1s
dee start 0s
ana say g1 m13
all wait 4s
dee say g1 m14
dee delete m14
ana/phone edit m6
ana convene g1
all wait 50ms
ana ballot g1
dee ballot g1
dee say g1 m15
dee accept
all wait 1s
dee link
all sleep 20m
all settle
ana start 0s
ana link
all wait 4s
ana2 quit
ana file g1 m16
ana say g1 m17
ana timer g1 0s
all wait 1s
ana say g1 m18
all wait 3ms
ana edit m17
ana poll g1 m19
ana poll g1 m20
ana ballot g1
all wait 3ms
ana adjourn g1
all wait 4s
ana remove g1 dee
all wait 3ms
ana delete m20
ana change-roll g1
ana crash
all wait 1s
ana2 start 0s
all wait 3ms
ana2 say g1 m21
