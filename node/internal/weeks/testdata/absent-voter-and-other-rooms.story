# Nothing is relayed for an absent voter merely because the peers hear members of other rooms.
all network 200ms 0.02
ana start 0s
ana create g1 leader
bob start 0s
ana invite g1 bob
bob read g1
all wait 1s
ana direct bob
ana say ana+bob m1
bob accept
bob say ana+bob m2
ana say ana+bob m3
all wait 1s
ana file g1 m4
bob read ana+bob
all wait 50ms
all wait 4s
box start 0s
bob mailbox own stores
ana say ana+bob m5
all wait 50ms
ana/phone say g1 m6
all wait 50ms
bob read g1
ana cut
bob say ana+bob m7
all wait 50ms
bob link
all settle
all sleep 72h
ana start 0s
bob start 0s
bob2 start +8760h
all settle
bob2/phone say g1 m8
all wait 50ms
cai start 0s
bob2 invite g1 cai
all wait 1s
bob say ana+bob m9
all wait 3ms
dee start 0s
cai invite g1 dee
all rest 1m0s
bob2 cut
cai accept
ana link
bob2 quit
ana2 file g1 m10
all settle
all wait 1s
all rest 1m0s
