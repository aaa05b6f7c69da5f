# A request that was still pending when its sender was blocked shows none of their messages.
all network 200ms 0
ana start 0s
ana create g1 leader
bob start 0s
ana invite g1 bob
bob direct ana
bob say ana+bob m1
all wait 50ms
bob crash
all settle
all wait 4s
ana read g1
ana reply m1 m2
all wait 50ms
box start 0s
ana mailbox g1 stores
all wait 1s
ana say g1 m3
ana mailbox g1 stores
ana say g1 m4
all wait 3ms
ana block bob
all wait 1s
ana read g1
all wait 1s
ana say g1 m5
ana backup
ana say g1 m6
ana mailbox g1 settles
all wait 50ms
all settle
all sleep 200h
ana start 0s
bob start +3h
box start 0s
bob say ana+bob m7
cai start 0s
ana invite g1 cai
