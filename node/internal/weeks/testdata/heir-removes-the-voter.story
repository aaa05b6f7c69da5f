# A restored creator removes the only voter, whose last messages only a mailbox has.
all network 30ms 0
ana start 0s
ana create g1 leader
cai start 0s
ana invite g1 cai
box start 0s
ana mailbox g1 stores
ana convene g1
all wait 50ms
ana ballot g1
cai ballot g1
all wait 4s
ana adjourn g1
all wait 50ms
all wait 50ms
ana read g1
all settle
all wait 3ms
all wait 50ms
all wait 1s
all rest 1m0s
cai/phone say g1 m1
bob start 0s
cai invite g1 bob
all wait 50ms
ana say g1 m2
ana remove g1 cai
all wait 50ms
all settle
ana crash
all settle
all sleep 72h
ana start 0s
bob start 0s
box start -8760h
ana backup
all wait 1s
bob say g1 m3
bob create g2 lamport
cai start 0s
all wait 1s
ana convene g1
all wait 4s
ana ballot g1
bob ballot g1
all wait 4s
ana edit m2
all settle
ana edit m2
ana create g3 leader
all wait 50ms
ana say g1 m4
ana invite g3 bob
ana edit m2
all wait 1s
all settle
all sleep 20m
box start 0s
bob start 0s
bob accept
bob convene g2
all wait 50ms
bob/phone ballot g2
bob say g1 m5
all wait 4s
bob say g1 m6
bob read g2
bob read g3
bob read g3
bob say g1 m7
all wait 4s
bob say g1 m8
ana start 0s
bob say g3 m9
bob timer g2 24h
all wait 50ms
all wait 4s
ana read g3
all sleep 120h
ana start 0s
cai start 0s
all settle
all wait 1s
ana restore
ana start 0s
all wait 1s
all wait 3ms
ana edit m4
all wait 50ms
ana edit m2
all settle
ana direct bob
ana say ana+bob m10
bob start 0s
ana remove g1 bob
ana timer g1 0s
bob invite g2 ana
