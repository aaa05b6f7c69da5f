# A member without a vote stays on while the voters visit in turn. It shows no more as final than its visitor does.
ana start 0s
ana create g1 lamport
bob start 0s
ana invite g1 bob
cai start 0s
ana invite g1 cai
all wait 1m
dee start 0s
ana invite g1 dee
all wait 1m
all compare
dee quit
cai quit
all wait 3s
all sleep 1h
ana start 0s
ana say g1 m1
dee start 0s
all compare
ana quit
all wait 3s
bob start 0s
all compare
