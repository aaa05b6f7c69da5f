# A voter on the other side of a split, or one that refuses the log, causes no traffic at rest.
all network 2ms 0.02
ana start 0s
ana create g1 leader
cai start 0s
ana invite g1 cai
box start 0s
ana mailbox g1 stores
cai read g1
cai link
ana convene g1
all wait 50ms
ana ballot g1
cai ballot g1
cai2 ballot g1
all wait 4s
ana adjourn g1
ana say g1 m1
all wait 3ms
all rest 1m0s
cai read g1
all settle
cai read g1
all settle
cai2 forward m1 g1 m2
ana say g1 m3
cai2 say g1 m4
ana remove g1 cai
ana change-roll g1
all settle
all sleep 120h
box start 0s
cai2 start 0s
all wait 1s
all wait 50ms
all wait 4s
cai2 create g2 leader
cai2 file g2 m5
dee start 0s
cai2 invite g2 dee
cai start 0s
all wait 1s
cai2 read g2
all wait 4s
cai2 delete m5
cai reply m5 m6
cai2 reply m6 m7
all wait 4s
all heal
cai2 backup
all sleep 20m
ana start 0s
box start 0s
cai start 0s
cai2 start 0s
cai2 restore
cai2 start 0s
cai2/phone say g2 m8
ana timer g1 24h
all wait 50ms
cai reply m7 m9
cai invite g2 ana
all wait 1s
cai delete m8
all wait 4s
cai2 file g2 m10
cai2 convene g2
all wait 50ms
ana ballot g2
cai ballot g2
cai2 ballot g2
all wait 3ms
cai2 read g2
all wait 1s
all wait 50ms
cai read g2
ana delete m2
all wait 4s
dee start 0s
all wait 4s
all rest 1m0s
