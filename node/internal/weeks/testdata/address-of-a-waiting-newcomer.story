# A newcomer is admitted while it is off, leaves, and then meets a member that knows it only through others.
all network 200ms 0
ana start 0s
ana create g1 lamport
ana ask g1
ana title g1
bob start 0s
ana request g1 bob
all compare
ana accept
all compare
ana quit
all wait 3s
all sleep 30h
bob start 0s
bob say g1 m1
bob/phone file g1 m2
ana start 0s
all compare
ana approve g1
ana describe g1
all compare
ana quit
all wait 3s
all sleep 30h
ana start 0s
ana title g1
ana say g1 m3
ana pin m1
bob start 0s
all compare
ana accept
bob say g1 m4
all compare
ana quit
all wait 3s
all sleep 30h
bob start 0s
bob/phone edit m2
bob/phone delete m2
dee start 0s
bob request g1 dee
all wait 3s
bob edit m1
bob quit
all wait 3s
all sleep 72h
bob start 0s
bob say g1 m5
bob accept
dee start 0s
all compare
dee file g1 m6
bob edit m1
dee say g1 m7
all compare
all rest 1m
dee quit
all wait 3s
all sleep 30h
ana start 0s
ana say g1 m8
ana say g1 m9
ana approve g1
cai start 0s
ana request g1 cai
all compare
cai accept
ana approve g1
all compare
all rest 1m
ana quit
all wait 3s
all sleep 20m
bob start 0s
dee start 0s
all compare
dee leave g1
bob accept
all compare
all rest 10m
bob crash
dee quit
all wait 3s
all sleep 3h
bob start 0s
bob/phone say g1 m10
bob file g1 m11
cai start 0s
all wait 3s
cai read g1
all compare
bob quit
all wait 3s
all sleep 20m
ana start 0s
ana edit m8
ana title g1
ana edit m8
bob start 0s
all compare
ana read g1
ana approve g1
all compare
all rest 1m
ana crash
ana quit
all wait 3s
all sleep 3h
bob start 0s
bob/phone say g1 m12
bob file g1 m13
cai start 0s
all wait 3s
bob say g1 m14
all compare
cai quit
all wait 3s
all sleep 30h
bob start 0s
bob say g1 m15
bob read g1
dee start 0s
bob request g1 dee
all compare
dee read g1
dee leave g1
all compare
bob quit
all wait 3s
all sleep 3h
cai start 0s
cai say g1 m16
cai read g1
dee start 0s
all compare
