# A poll that arrives before its key is not taken for a disappearing message.
ana start 0s
ana create g1 leader
bob start 0s
ana invite g1 bob
cai start 0s
bob invite g1 cai
all wait 3ms
ana poll g1 m2
ana start 0s
bob start 0s
cai start 0s
all settle
dee start 0s
ana invite g1 dee
ana timer g1 0s
all settle
all wait 50ms
all settle
all wait 4s
ana timer g1 20s
all settle
all sleep 72h
cai start 0s
all wait 1s
all settle
all wait 1s
all settle
cai leave g1
all wait 4s
dee start 0s
all wait 1s
dee poll g1 m12
all sleep 72h
cai start 0s
dee start 0s
ana start 0s
ana timer g1 24h
all wait 3ms
all wait 1s
dee poll g1 m14
all wait 4s
dee invite g1 cai
all wait 50ms
all settle
