# A delivery report with a slow date hides no message from a linked device.
ana start 0s
ana create g1 leader
dee start 0s
ana invite g1 dee
dee cut
dee say g1 m1
all settle
ana/phone say g1 m2
ana cut
ana timer g1 24h
ana say g1 m3
ana timer g1 20s
all settle
ana say g1 m5
dee start 0s
ana say g1 m6
all settle
all sleep 3h
all settle
dee start 0s
dee direct ana
dee say ana+dee m7
dee timer ana+dee 168h
dee cut
dee reply m7 m8
ana start 0s
ana say g1 m9
ana link
ana2 create g3 lamport
ana2 create g4 leader
ana timer g3 24h
all sleep 72h
ana start 0s
ana2 start 0s
all settle
ana say ana+dee m11
ana2 cut
dee start +3h
dee crash
ana2 invite g3 bob
ana2 say g1 m13
dee start 0s
ana say ana+dee m14
dee invite g1 bob
ana invite g3 dee
ana2 timer g4 24h
all sleep 3h
dee start 0s
dee say ana+dee m15
ana2 start -240h
dee reply m14 m16
dee timer ana+dee 0s
dee timer ana+dee 24h
ana2 invite g1 cai
all settle
ana start 0s
ana2 reply m16 m20
all settle
