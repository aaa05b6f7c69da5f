# A designated voter that cannot follow the log causes no traffic at rest.
all network 200ms 0.02
ana start 0s
ana create g1 leader
dee start 0s
ana invite g1 dee
box start 0s
ana mailbox g1 stores
ana mailbox own settles
all wait 3ms
ana/phone say g1 m1
ana backup
all wait 50ms
dee backup
all wait 50ms
dee say g1 m2
all wait 50ms
ana crash
all wait 3ms
dee say g1 m3
dee/phone say g1 m4
dee say g1 m5
dee block ana
dee leave g1
ana start 0s
all wait 1s
all settle
all sleep 20m
box start 0s
dee start 0s
all rest 1m0s
all wait 50ms
ana start 0s
all wait 1s
all settle
all wait 50ms
ana crash
all wait 4s
dee backup
ana restore
ana start 0s
ana read g1
ana change-roll g1
all wait 1s
ana change-roll g1
ana change-roll g1
all sleep 72h
ana start 0s
box start 0s
all settle
ana file g1 m6
ana cut
ana timer g1 1h
all wait 4s
ana say g1 m7
ana file g1 m8
all wait 50ms
ana say g1 m9
ana delete m8
all wait 1s
ana edit m8
ana say g1 m10
all wait 1s
ana timer g1 0s
ana timer g1 24h
ana cut
all wait 4s
cai start 0s
ana invite g1 cai
cai mailbox own settles
dee restore
dee start 0s
all wait 3ms
cai crash
all sleep 20m
ana start 0s
box start 0s
all settle
all rest 1m0s
ana delete m8
ana convene g1
all wait 4s
ana ballot g1
ana mailbox g1 settles
ana mailbox g1 stores
ana remove g1 cai
all wait 3ms
ana delete m7
cai start 0s
ana invite g1 cai
all wait 3ms
cai poll g1 m11
ana say g1 m12
all wait 4s
cai/phone say g1 m13
all wait 4s
ana edit m8
cai say g1 m14
all rest 1m0s
