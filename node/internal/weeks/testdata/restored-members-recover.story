# All three members of a room are restored, and its messages become final again.
ana start 0s
ana create g1 lamport
dee start 0s
ana invite g1 dee
dee say ana+dee m1
all wait 3ms
ana start 0s
ana backup
all wait 4s
bob start 0s
dee invite g1 bob
cai start 0s
ana invite g1 cai
all wait 50ms
bob say g1 m3
all wait 4s
ana say ana+dee m5
bob create g3 lamport
cai backup
all sleep 200h
bob start 0s
dee start 0s
all settle
all wait 3ms
bob timer g3 24h
all wait 4s
all wait 50ms
ana start 0s
bob say g3 m8
dee timer ana+dee 24h
all wait 4s
ana restore
ana start 0s
bob say g3 m10
bob say g1 m11
dee backup
all sleep 3h
all settle
dee restore
dee start 0s
all wait 50ms
all wait 4s
ana start 0s
all wait 1s
ana say ana+cai m12
all wait 50ms
ana timer ana+cai 20s
all settle
dee create g5 lamport
cai start 0s
dee timer ana+dee 0s
all wait 3ms
all settle
all sleep 30h
cai start 0s
all settle
all wait 3ms
ana start 0s
cai restore
cai start 0s
all wait 4s
all wait 50ms
all settle
all wait 1s
all wait 3ms
dee start 0s
ana invite g3 dee
all wait 1s
all settle
