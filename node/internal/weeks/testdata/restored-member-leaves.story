# Bob restores a backup and leaves. A message that his backup lacks, and that only Ana has, still becomes final.
all network 2ms 0
ana start 0s
ana create g1 leader
dee start 0s
ana invite g1 dee
box start 0s
ana mailbox g1 settles
ana direct dee
ana say ana+dee m1
all wait 4s
dee create g3 leader
dee say g3 m2
dee say ana+dee m3
dee change-roll g3
dee say ana+dee m4
all wait 3ms
ana timer ana+dee 1h
ana edit m1
all wait 50ms
ana say ana+dee m5
ana cut
ana read g1
ana/phone file g1 m6
ana forward m3 g1 m7
all wait 4s
ana crash
all wait 50ms
dee file g1 m8
all wait 3ms
all settle
all sleep 30h
ana start +8760h
box start 0s
ana read ana+dee
all wait 4s
ana link
ana2 quit
bob start 0s
ana invite g1 bob
ana forward m6 ana+dee m9
all wait 4s
bob say g1 m10
all wait 4s
ana change-roll g1
box crash
bob forward m6 g1 m11
ana change-roll g1
all wait 50ms
ana say g1 m12
bob read g1
all wait 3ms
ana change-roll g1
bob say g1 m13
bob delete m11
bob backup
bob forward m12 g1 m14
all wait 1s
ana quit
all settle
all sleep 3h
box start 0s
dee start 0s
dee say g3 m15
dee timer ana+dee 24h
dee say ana+dee m16
dee say ana+dee m17
dee forward m16 g1 m18
dee backup
all wait 4s
dee cut
all wait 3ms
dee say g3 m19
all wait 1s
dee crash
all wait 3ms
ana2 start 0s
all wait 3ms
ana2 unblock
ana2 say g1 m20
ana2 read g1
cai start 0s
ana2 invite g1 cai
all wait 4s
box crash
cai say g1 m21
all settle
all sleep 3h
ana2 start 0s
box start 0s
cai start 0s
ana2 say g1 m22
all wait 4s
ana2 edit m12
all wait 50ms
bob restore
bob start 0s
all wait 4s
bob file g1 m23
cai edit m21
cai edit m21
ana2 delete m23
all wait 4s
bob leave g1
all wait 1s
all wait 4s
ana2 delete m23
all wait 50ms
all wait 4s
ana2 timer ana+dee 24h
cai forward m21 g1 m24
ana2 file ana+dee m25
all wait 50ms
ana2 read g1
all settle
