# A newcomer whom a restored creator admits sees the messages become final.
all network 30ms 0
ana start 0s
ana create g1 lamport
dee start 0s
ana invite g1 dee
all wait 50ms
all wait 3ms
all wait 50ms
all wait 50ms
ana backup
all wait 1s
all wait 4s
dee create g2 leader
all sleep 200h
ana start 0s
all wait 1s
ana restore
ana start 0s
all wait 1s
all wait 3ms
dee start 0s
ana start 0s
all wait 50ms
all wait 50ms
ana start 0s
ana vote m11
box start 0s
ana mailbox g1 settles
all sleep 30h
ana start 0s
box start 0s
dee start 0s
all wait 4s
ana vote m11
all wait 3ms
ana remove g1 dee
dee vote m10
all sleep 3h
box start 0s
dee start 0s
ana start 0s
all wait 4s
all wait 3ms
all wait 50ms
all wait 4s
cai start 0s
ana invite g1 cai
cai vote m11
all wait 50ms
all wait 3ms
