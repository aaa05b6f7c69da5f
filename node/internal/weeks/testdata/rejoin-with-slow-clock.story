# A person whose clock is slow joins again, although the device that left has recorded a later date.
all network 2ms 0
ana start 0s
ana create g1 leader
bob start 0s
ana invite g1 bob
box start 0s
ana mailbox g1 settles
dee start 0s
ana invite g1 dee
cai start 0s
dee invite g1 cai
all wait 3ms
all wait 1s
all rest 1m0s
dee read g1
all wait 4s
bob/phone file g1 m1
cai link
all wait 1s
cai reply m1 m2
all wait 3ms
dee say g1 m3
dee read g1
bob quit
all wait 50ms
ana file g1 m4
cai2 leave g1
all wait 3ms
all sleep 3h
ana start 0s
box start 0s
cai start -240h
dee start 0s
dee edit m3
dee delete m3
all wait 3ms
dee say g1 m5
all wait 3ms
all settle
ana invite g1 cai
cai2 start 0s
all wait 50ms
all rest 1m0s
all wait 50ms
ana say g1 m6
all rest 1m0s
all wait 3ms
dee file g1 m7
all wait 4s
cai2/phone reply m6 m8
dee file g1 m9
all wait 1s
cai say g1 m10
cai poll g1 m11
all settle
all sleep 30h
ana start 0s
bob start 0s
box start 0s
cai start 0s
cai2 start 0s
dee start 0s
all settle
cai2 read g1
bob say g1 m12
dee mailbox own settles
all wait 3ms
dee edit m7
ana file g1 m13
all wait 50ms
dee unblock
all wait 50ms
bob link
all rest 1m0s
all wait 50ms
bob2 leave g1
all wait 4s
ana read g1
cai mailbox own settles
bob crash
all wait 1s
ana edit m6
dee poll g1 m14
ana cut
all wait 3ms
all sleep 3h
bob start 0s
bob2 start 0s
box start 0s
dee start 0s
bob2 unblock
dee say g1 m15
all wait 50ms
all wait 1s
bob accept
all wait 50ms
all heal
all wait 50ms
cai start 0s
dee edit m15
dee accept
cai vote m11
all wait 50ms
all wait 50ms
all wait 1s
all settle
