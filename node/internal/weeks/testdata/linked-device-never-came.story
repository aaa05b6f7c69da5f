# A linked device that was admitted but never fetched the room leaves it too.
ana start 0s
ana create g1 lamport
cai start 0s
ana invite g1 cai
ana quit
cai link
cai leave g1
all wait 1s
cai2 crash
