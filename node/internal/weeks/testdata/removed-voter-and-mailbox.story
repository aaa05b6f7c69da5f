# The only voter is removed, and a mailbox is marked as always on before that voter has handed over.
all network 30ms 0
ana start 0s
ana create g1 lamport
cai start 0s
ana invite g1 cai
all settle
ana quit
cai say g1 m1
all settle
cai quit
ana start 0s
ana say g1 m2
cai start 0s
ana remove g1 cai
box start 0s
ana mailbox g1 settles
all settle
