# A device that has left does not pass on the erased form of a message that an absent member still needs.
ana start 0s
ana create g1 lamport
cai start 0s
ana invite g1 cai
dee start 0s
ana invite g1 dee
all settle
dee quit
ana timer g1 20s
ana say g1 m1
all settle
ana crash
cai leave g1
all wait 60s
dee start 0s
all wait 40s
