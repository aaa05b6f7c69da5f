# Dee signs an index mark, and crashes before the leader's attestation arrives. Ana cannot reach that index, and must
# still see what dee has read.
all network 200ms 0
all internet
ana start 0s
ana create g1 lamport
ana say g1 m1
dee start 0s
ana invite g1 dee
all compare
dee poll g1 m2
ana describe g1
all compare
dee quit
all wait 3s
all sleep 3h
dee start 0s
dee say g1 m3
dee delete m3
cai start 0s
dee invite g1 cai
all compare
dee say g1 m4
dee read g1
dee poll g1 m5
all compare
cai quit
all wait 3s
all sleep 3h
dee start 0s
dee vote m2
cai start 0s
all compare
cai read g1
cai say g1 m6
dee quit
all wait 3s
all sleep 20m
cai start 0s
cai vote m5
cai edit m6
bob start 0s
cai invite g1 bob
all wait 3s
bob direct dee
bob say bob+dee m7
cai say g1 m9
all compare
bob quit
all wait 3s
all sleep 3h
dee start 0s
dee vote m2
cai start 0s
all wait 3s
cai vote m5
cai name
cai poll g1 m11
cai quit
all wait 3s
all sleep 30h
ana start 0s
ana edit m1
ana link
all wait 3s
all compare
ana quit
all wait 3s
all sleep 72h
cai start 0s
cai edit m6
cai read g1
dee start 0s
all wait 3s
all compare
dee crash
cai quit
all wait 3s
all sleep 72h
dee start 0s
dee say g1 m13
ana2 start 0s
all wait 3s
ana2 name
all compare
dee crash
ana2 quit
all wait 3s
all sleep 20m
dee start 0s
dee say g1 m16
cai start 0s
all compare
dee read g1
dee read g1
all compare
cai crash
dee quit
all wait 3s
all sleep 3h
dee start 0s
dee read g1
bob start 0s
all wait 3s
bob poll g1 m18
bob vote m2
dee say g1 m19
all compare
bob crash
all wait 3s
all sleep 20m
ana start 0s
ana name
dee start 0s
all wait 3s
ana say g1 m21
ana read g1
all compare
