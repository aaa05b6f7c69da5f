# A member without a seat that quits waits for the attestation of its last final position.
ana start 0s
ana create g1 leader
ana title g1
ana title g1
bob start 0s
ana invite g1 bob
all wait 3s
ana say g1 m1
ana crash
ana quit
all wait 3s
all sleep 72h
ana start 0s
ana say g1 m2
dee start 0s
ana invite g1 dee
all compare
all compare
dee quit
all wait 3s
all sleep 30h
dee start 0s
dee invite g1 cai
all wait 3s
all compare
all wait 3s
all sleep 30h
dee start 0s
dee vote m3
all compare
all compare
all wait 3s
all sleep 30h
dee start 0s
dee say g1 m5
ana start 0s
all compare
ana say g1 m7
ana vote m3
dee quit
all wait 3s
all sleep 72h
ana start 0s
ana title g1
ana link
all wait 3s
ana title g1
all compare
ana quit
all wait 3s
all sleep 3h
dee start 0s
dee vote m3
dee say g1 m10
dee link
all wait 3s
dee video g1 m11
dee vote m6
all compare
