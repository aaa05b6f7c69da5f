# A person rejoins on one device, and only then hears from the other that they had left there.
all network 200ms 0
ana start 0s
ana create g1 leader
cai start 0s
ana invite g1 cai
cai link
box start 0s
cai start 0s
cai2 start 0s
cai mailbox own stores
dee start 0s
cai2 invite g1 dee
cai2 leave g1
all wait 4s
all sleep 72h
box start 0s
dee start 0s
cai start 0s
dee invite g1 cai
