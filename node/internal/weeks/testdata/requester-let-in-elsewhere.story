# A newcomer who knows another one only by a request finds that one in the group's channel, after the approval.
all network 2ms 0.02
all internet
ana start 0s
ana create g1 leader
ana ask g1
ana title g1
dee start 0s
ana request g1 dee
all wait 3s
ana poll g1 m1
dee read g1
dee quit
all wait 3s
ana say g1 m2
ana reply m2 m3
ana edit m2
cai start 0s
ana request g1 cai
all compare
cai read g1
ana/phone say g1 m4
ana accept
cai crash
all wait 3s
ana approve g1
ana/phone edit m4
ana edit m2
bob start 0s
ana request g1 bob
all compare
bob/phone poll g1 m5
all compare
all rest 1m
ana quit
all wait 3s
all sleep 30h
cai start 0s
cai read g1
cai accept
dee start 0s
all wait 3s
dee say g1 m6
all compare
dee quit
all wait 3s
all sleep 30h
cai start 0s
cai read g1
cai accept
cai say g1 m7
bob start 0s
all wait 3s
cai edit m7
cai edit m7
bob poll g1 m8
all compare
bob quit
all wait 3s
all sleep 3h
ana start 0s
ana edit m3
ana say g1 m9
ana title g1
bob start 0s
all compare
ana delete m7
bob/phone poll g1 m10
ana describe g1
all compare
bob quit
all wait 3s
ana/phone say g1 m11
ana title g1
ana title g1
cai start 0s
all wait 3s
cai accept
ana edit m9
cai file g1 m12
all compare
all rest 1m
cai quit
all wait 3s
all sleep 20m
bob start 0s
ana start 0s
all compare
ana describe g1
ana describe g1
ana approve g1
all compare
all rest 1m
ana quit
all wait 3s
bob file g1 m13
bob edit m13
bob edit m13
dee start 0s
all wait 3s
dee reply m9 m14
bob name
bob edit m13
all compare
dee quit
all wait 3s
bob edit m13
bob edit m13
bob read g1
cai start 0s
all wait 3s
cai edit m12
bob reply m11 m15
cai read g1
all compare
