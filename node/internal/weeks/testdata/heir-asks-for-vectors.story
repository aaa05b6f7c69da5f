# A restored voter that waits for its peers inherits the vote.
ana start 0s
ana create g1 lamport
cai start 0s
ana invite g1 cai
box start 0s
ana mailbox g1 stores
cai cut
all wait 4s
all wait 50ms
all wait 1s
all wait 4s
ana backup
all wait 3ms
ana timer g1 24h
all wait 1s
all wait 50ms
cai edit m5
ana edit m2
all sleep 72h
box start 0s
cai start 0s
all settle
cai timer ana+cai 24h
cai crash
all wait 1s
cai start 0s
cai timer ana+cai 20s
all settle
all wait 4s
all wait 50ms
cai crash
ana start 0s
ana edit m7
all wait 3ms
all settle
all sleep 3h
ana start 0s
ana cut
all wait 3ms
ana timer g1 0s
all wait 1s
cai start +240h
all wait 4s
all wait 4s
all wait 1s
all wait 50ms
all wait 4s
cai link
ana restore
ana start 0s
ana invite g1 bob
cai2 edit m13
all wait 3ms
cai timer ana+cai 0s
all wait 50ms
ana edit m7
all settle
all sleep 200h
box start 0s
cai2 start 0s
cai2 invite g1 dee
all settle
all wait 4s
all wait 1s
all wait 50ms
all settle
