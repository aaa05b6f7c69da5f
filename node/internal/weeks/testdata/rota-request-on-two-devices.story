# A requester counts the two devices of a recipient who has not accepted as one member.
all network 30ms 0
ana start 0s
ana create g1 lamport
ana read g1
dee start 0s
ana invite g1 dee
all compare
ana read g1
dee file g1 m1
all compare
all rest 10m
dee quit
all wait 3s
all sleep 30h
ana start 0s
ana say g1 m2
ana name
ana file g1 m3
dee start 0s
all wait 3s
dee read g1
dee direct ana
dee say ana+dee m4
all compare
all rest 1m
ana quit
all wait 3s
all sleep 3h
dee start 0s
ana start 0s
all compare
dee name
ana file ana+dee m5
all compare
ana quit
all wait 3s
all sleep 20m
ana start 0s
ana name
dee start 0s
all compare
ana quit
all wait 3s
all sleep 20m
dee start 0s
dee poll ana+dee m6
dee invite g1 cai
all wait 3s
dee vote m6
dee say g1 m7
all compare
all wait 3s
all sleep 3h
ana start 0s
ana pin m1
ana pin m3
ana link
all compare
ana2 read ana+dee
all compare
all rest 10m
ana quit
all wait 3s
all sleep 72h
dee start 0s
dee vote m6
dee file g1 m9
ana2 start 0s
all compare
