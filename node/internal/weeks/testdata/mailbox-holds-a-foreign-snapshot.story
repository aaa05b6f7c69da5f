# A mailbox is on the losing side of a split, and holds a snapshot that no list matches. The room comes to rest.
all network 2ms 0
ana start 0s
ana create g1 leader
cai start 0s
ana invite g1 cai
box start 0s
ana mailbox g1 stores
cai crash
ana read g1
all rest 1m0s
ana say g1 m1
ana edit m1
ana/phone say g1 m2
all wait 3ms
ana create g2 leader
ana say g1 m3
ana convene g1
all wait 4s
ana ballot g1
all wait 3ms
ana adjourn g1
all wait 3ms
ana backup
ana/phone edit m2
all wait 3ms
ana read g2
ana link
all wait 1s
ana poll g1 m4
all wait 50ms
box quit
ana/phone say g1 m5
all wait 4s
ana2 edit m1
all wait 50ms
ana change-roll g2
all settle
all sleep 30h
ana2 start 0s
box start +3h
all settle
ana2 reply m5 m6
all wait 1s
ana2 backup
ana2 edit m6
all wait 3ms
ana2/phone say g2 m7
ana2 crash
cai start 0s
all wait 50ms
all wait 3ms
cai accept
cai say g1 m8
all wait 1s
cai forward m3 g1 m9
all settle
cai link
all sleep 200h
box start 0s
cai start 0s
cai2 start 0s
cai2 say g1 m10
all wait 50ms
cai2 read g1
all wait 50ms
cai2 reply m10 m11
all wait 50ms
box quit
cai2 delete m8
all wait 50ms
cai2 say g1 m12
cai forward m11 g1 m13
all wait 4s
ana restore
ana start +8760h
all wait 50ms
ana crash
cai2 accept
all heal
all wait 50ms
all settle
all wait 1s
ana2 restore
ana2 start 0s
all wait 4s
ana2 change-roll g1
all heal
all wait 3ms
cai edit m12
ana2 backup
all wait 1s
all settle
all sleep 20m
ana start 0s
ana2 start 0s
box start 0s
cai start 0s
all rest 1m0s
ana say g2 m14
ana2 accept
all wait 1s
ana2 say g1 m15
cai file g1 m16
all wait 50ms
ana2 vote m4
all wait 3ms
bob start 0s
cai invite g1 bob
all wait 50ms
ana timer g1 168h
ana accept
cai say g1 m17
all wait 1s
cai delete m12
ana2 edit m14
all wait 50ms
ana2 restore
ana2 start 0s
bob backup
all wait 3ms
cai/phone file g1 m18
ana forward m18 g2 m19
ana vote m4
all settle
