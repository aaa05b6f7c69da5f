# Bob reads, and leaves at once. After his return, dee must see what he had read.
all network 200ms 0
ana start 0s
ana create g1 leader
ana say g1 m1
ana edit m1
ana say g1 m2
cai start 0s
ana invite g1 cai
all wait 3s
ana edit m2
ana say g1 m3
all compare
ana quit
all wait 3s
all sleep 3h
ana start 0s
ana edit m1
ana edit m2
ana read g1
bob start 0s
ana invite g1 bob
all compare
bob say g1 m4
bob/phone poll g1 m5
bob file g1 m6
all compare
bob quit
all wait 3s
all sleep 20m
ana start 0s
ana read g1
dee start 0s
ana invite g1 dee
all compare
ana say g1 m7
ana delete m7
ana poll g1 m8
all compare
ana crash
all wait 3s
all sleep 30h
dee start 0s
dee vote m5
ana start 0s
all wait 3s
ana/phone file g1 m9
ana/phone vote m8
all compare
dee quit
all wait 3s
all sleep 20m
cai start 0s
cai read g1
cai read g1
cai read g1
ana start 0s
all compare
ana title g1
all compare
ana quit
all wait 3s
all sleep 30h
bob start 0s
bob delete m6
bob file g1 m10
bob edit m10
dee start 0s
all compare
dee say g1 m11
bob direct dee
bob say bob+dee m12
all compare
bob quit
all wait 3s
all sleep 20m
bob start 0s
bob/phone poll g1 m13
bob read g1
bob leave g1
all compare
all compare
bob quit
all wait 3s
all sleep 3h
cai start 0s
ana start 0s
all compare
ana title g1
cai read g1
all compare
cai crash
all wait 3s
all sleep 20m
bob start 0s
bob file bob+dee m15
dee start 0s
all wait 3s
all compare
dee crash
bob quit
all wait 3s
all sleep 30h
bob start 0s
bob edit m12
bob link
all compare
bob edit m15
bob2 say bob+dee m18
all compare
bob quit
all wait 3s
all sleep 72h
dee start 0s
bob start 0s
dee invite g1 bob
all compare
