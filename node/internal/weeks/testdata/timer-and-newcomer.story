# A newcomer does not read an expired message.
ana start 0s
ana create g1 lamport
bob start 0s
ana invite g1 bob
all settle
ana timer g1 1h
ana say g1 m1
all settle
all sleep 30h
bob start 0s
cai start 0s
bob invite g1 cai
all settle
