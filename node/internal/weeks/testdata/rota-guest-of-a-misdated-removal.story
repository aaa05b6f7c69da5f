# A removal with a wrong date makes an earlier newcomer a removed member's guest. Nobody may list that guest as online.
all network 2ms 0
ana start 0s
ana create g1 lamport
dee start 0s
ana invite g1 dee
cai start 0s
ana invite g1 cai
all settle
ana crash
bob start 0s
cai invite g1 bob
all settle
ana start -8760h
ana cut
ana remove g1 cai
all heal
all settle
bob say g1 m1
dee say g1 m2
all settle
