# After a rollback, a reposted decision has no effect. It must not be reposted without end.
all network 200ms 0
ana start 0s
ana create g1 leader
bob start 0s
ana invite g1 bob
box start 0s
ana mailbox own settles
bob say g1 m1
bob delete m1
bob leave g1
ana say g1 m2
bob crash
all wait 4s
ana forward m1 g1 m3
ana accept
ana say g1 m4
all wait 50ms
box crash
all wait 1s
ana reply m4 m5
all wait 4s
ana forward m5 g1 m6
ana timer g1 168h
ana backup
all wait 1s
box start 0s
ana mailbox own settles
all wait 4s
cai start 0s
ana invite g1 cai
all wait 50ms
all rest 1m0s
all wait 3ms
all settle
all sleep 20m
bob start 0s
box start 0s
all settle
ana restore
ana start 0s
all wait 4s
ana timer g1 168h
ana mailbox g1 settles
ana link
all wait 1s
bob accept
all wait 50ms
ana file g1 m7
ana say g1 m8
ana2 invite g1 bob
all wait 1s
cai start 0s
all wait 3ms
bob edit m1
all settle
ana2 forward m8 g1 m9
all wait 3ms
cai reply m9 m10
all wait 3ms
ana unblock
all settle
all sleep 200h
ana2 start 0s
bob start 0s
box start 0s
bob/phone say g1 m11
ana2 delete m10
ana2 timer g1 0s
all wait 50ms
bob leave g1
ana2 say g1 m12
all wait 3ms
ana2 say g1 m13
all wait 1s
dee start 0s
ana2 invite g1 dee
dee say g1 m14
dee mailbox own settles
all wait 50ms
ana2 delete m13
all wait 3ms
bob mailbox own settles
bob create g2 lamport
all wait 3ms
bob poll g2 m15
ana2 timer g1 20s
all sleep 120h
ana start 0s
bob start -8760h
box start 0s
cai start +240h
all settle
ana accept
cai reply m12 m16
ana say g1 m17
all wait 4s
ana delete m16
bob say g2 m18
cai accept
bob say g2 m19
cai accept
all wait 1s
ana timer g1 1h
all rest 1m0s
