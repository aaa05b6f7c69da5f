# While a restored voter catches up in order to leave, it does not bring its linked device back into the room.
all network 30ms 0.02
ana start 0s
ana create g1 lamport
cai start 0s
ana invite g1 cai
ana crash
cai accept
all wait 3ms
cai/phone say g1 m1
all wait 50ms
all settle
all wait 4s
cai backup
cai block ana
cai file g1 m2
cai backup
all wait 3ms
ana start 0s
all wait 50ms
all wait 1s
cai backup
all wait 4s
ana delete m1
all wait 4s
ana say g1 m3
ana timer g1 1h
cai/phone edit m1
ana timer g1 20s
all settle
all sleep 120h
all settle
cai start +240h
ana start 0s
all wait 4s
cai say g1 m4
cai say g1 m5
all wait 50ms
all wait 3ms
cai direct ana
cai say ana+cai m6
cai link
cai block ana
cai file ana+cai m7
cai file g1 m8
cai say ana+cai m9
cai say g1 m10
cai say g1 m11
cai say g1 m12
ana accept
cai crash
all sleep 20m
cai start 0s
cai delete m12
cai timer ana+cai 24h
cai restore
cai start 0s
all wait 4s
cai backup
all wait 50ms
cai crash
cai start 0s
cai backup
all wait 3ms
cai timer ana+cai 1h
cai timer ana+cai 24h
ana start 0s
cai accept
cai timer ana+cai 24h
all settle
all sleep 72h
ana start 0s
all settle
ana crash
all wait 50ms
cai start 0s
cai say ana+cai m13
cai say g1 m14
cai2 start 0s
cai2 say ana+cai m15
all wait 1s
cai2 timer ana+cai 24h
cai poll g1 m16
cai file ana+cai m17
all wait 50ms
cai2 vote m16
cai2 leave g1
all wait 4s
all heal
all wait 1s
cai2 say ana+cai m18
all settle
all wait 3ms
cai2 edit m13
all wait 4s
cai2 delete m17
