# A removed voter is served no entries, so it cannot help to close the epoch. The leader waits quietly for the third voter.
all network 30ms 0
ana start 0s
ana create g1 lamport
cai start 0s
ana invite g1 cai
dee start 0s
cai invite g1 dee
all rest 1m
ana remove g1 dee
ana say g1 m1
all wait 50ms
ana say g1 m2
cai say g1 m3
cai say g1 m4
all sleep 72h
cai start 0s
dee start 0s
all rest 1m
