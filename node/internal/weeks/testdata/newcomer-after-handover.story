# The only voter hands its seat over as it quits. A newcomer then gets only the records from before the handover.
ana start 0s
ana create g1 lamport
bob start 0s
ana invite g1 bob
all wait 30s
ana quit
all wait 30s
cai start 0s
bob invite g1 cai
all wait 30s
bob quit
all wait 30s
cai quit
bob start 0s
dee start 0s
bob invite g1 dee
bob say g1 m1
all rest 1m
