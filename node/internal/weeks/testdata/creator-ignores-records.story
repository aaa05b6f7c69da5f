# A member without a seat does not keep sending the creator records that the creator cannot use.
all network 200ms 0.02
ana start 0s
ana create g1 leader
cai start 0s
ana invite g1 cai
box start 0s
cai mailbox own stores
all wait 1s
bob start 0s
ana invite g1 bob
all wait 3ms
bob read g1
dee start 0s
cai invite g1 dee
ana cut
all wait 4s
dee unblock
ana direct dee
ana say ana+dee m1
bob quit
cai link
dee reply m1 m2
cai leave g1
cai2 backup
all wait 1s
cai2 restore
cai2 start 0s
dee accept
dee mailbox own settles
all wait 1s
all sleep 30h
bob start 0s
box start 0s
cai start -240h
cai2 start 0s
bob read g1
bob mailbox own settles
bob say g1 m3
all wait 3ms
all heal
cai accept
all wait 4s
cai2 mailbox own stores
all wait 50ms
all wait 4s
all rest 1m0s
all wait 50ms
all settle
all sleep 30h
bob start 0s
cai start 0s
cai2 start 0s
dee start 0s
all settle
bob say g1 m4
all wait 3ms
bob accept
box start 0s
dee mailbox own stores
ana start 0s
ana edit m1
all wait 3ms
cai2 cut
bob accept
all wait 1s
ana timer g1 0s
box quit
bob invite g1 cai
dee edit m2
all settle
all sleep 30h
ana start 0s
bob start 0s
box start 0s
all wait 1s
ana timer ana+dee 168h
cai start 0s
all wait 3ms
bob mailbox own stores
all wait 1s
ana block cai
all wait 50ms
ana edit m1
all wait 3ms
all wait 1s
ana unblock
bob mailbox own stores
all rest 1m0s
