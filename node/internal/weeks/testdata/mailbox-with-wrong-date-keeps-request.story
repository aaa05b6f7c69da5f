# A mailbox that starts with a date in the future keeps a request that it settles.
all network 30ms 0
ana start 0s
ana create g1 leader
cai start 0s
ana invite g1 cai
cai direct ana
cai say ana+cai m1
box start 0s
ana mailbox own settles
all wait 4s
all settle
all sleep 3h
box start +8760h
all wait 4s
all sleep 3h
cai start 0s
cai say ana+cai m2
