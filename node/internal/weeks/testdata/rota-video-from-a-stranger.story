# Cai asks ana for her video before ana has fetched cai's admission, and gets no answer. Cai must ask again.
all network 200ms 0.02
ana start 0s
ana create g1 lamport
ana video g1 m1
dee start 0s
ana invite g1 dee
all wait 3s
all compare
ana quit
all wait 3s
all sleep 3h
dee start 0s
dee say g1 m4
bob start 0s
dee invite g1 bob
all compare
all compare
dee quit
all wait 3s
all sleep 3h
bob start 0s
cai start 0s
bob invite g1 cai
all wait 3s
bob say g1 m8
bob quit
all wait 3s
all sleep 3h
ana start 0s
ana edit m3
cai start 0s
all compare
