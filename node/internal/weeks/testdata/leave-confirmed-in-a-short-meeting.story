# A device leaves, and a member confirms that in a meeting in which nothing is compared.
all network 2ms 0.02
ana start 0s
ana create g1 leader
ana approve g1
ana approve g1
ana approve g1
cai start 0s
ana invite g1 cai
all wait 3s
ana say g1 m1
ana approve g1
ana poll g1 m2
all compare
cai quit
all wait 3s
all sleep 72h
ana start 0s
ana file g1 m3
ana edit m3
ana pin m2
cai start 0s
all wait 3s
cai say g1 m4
ana read g1
all compare
ana quit
all wait 3s
all sleep 3h
cai start 0s
cai delete m4
cai say g1 m5
cai/phone say g1 m6
ana start 0s
all compare
cai file g1 m7
all compare
all rest 1m
cai crash
ana quit
all wait 3s
all sleep 20m
cai start 0s
cai delete m7
cai edit m5
cai read g1
cai link
all compare
cai2 read g1
cai2/phone say g1 m8
cai2 say g1 m9
cai2 crash
cai2 quit
all wait 3s
all sleep 20m
cai start 0s
cai say g1 m10
cai/phone edit m6
dee start 0s
cai invite g1 dee
all wait 3s
cai/phone edit m6
all compare
all rest 1m
dee quit
all wait 3s
all sleep 20m
cai2 start 0s
cai2 read g1
cai2 leave g1
dee start 0s
all wait 3s
dee quit
all wait 3s
all sleep 30h
dee start 0s
dee reply m9 m11
dee edit m11
dee leave g1
cai2 start 0s
all compare
cai2 quit
all wait 3s
all sleep 72h
ana start 0s
ana read g1
ana say g1 m12
cai2 start 0s
all compare
