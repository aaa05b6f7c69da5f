# Only Dee, who has left, knows Bob's address when she meets Cai.
all network 30ms 0
ana start 0s
ana create g1 leader
ana say g1 m1
ana read g1
ana describe g1
dee start 0s
ana invite g1 dee
all compare
ana read g1
ana file g1 m2
dee accept
all compare
all rest 1m
dee quit
all wait 3s
all sleep 20m
ana start 0s
ana title g1
ana/phone say g1 m3
ana file g1 m4
dee start 0s
all wait 3s
dee/phone video g1 m5
all compare
all rest 1m
ana quit
all wait 3s
all sleep 3h
dee start 0s
dee poll g1 m6
cai start 0s
dee invite g1 cai
all compare
cai accept
all compare
all rest 10m
cai crash
cai quit
all wait 3s
all sleep 3h
dee start 0s
dee/phone file g1 m7
dee/phone say g1 m8
dee accept
bob start 0s
dee invite g1 bob
all wait 3s
dee direct ana
dee say ana+dee m9
bob accept
dee leave g1
bob quit
all wait 3s
all sleep 72h
cai start 0s
cai say g1 m10
cai say g1 m11
cai read g1
dee start 0s
cai invite g1 dee
all compare
all compare
cai quit
all wait 3s
all sleep 30h
cai start 0s
cai say g1 m12
ana start 0s
all wait 3s
cai/phone say g1 m13
ana approve g1
ana read ana+dee
all compare
all rest 1m
cai quit
all wait 3s
all sleep 30h
ana start 0s
ana title g1
ana file ana+dee m14
cai start 0s
all compare
cai accept
cai/phone say g1 m15
ana file ana+dee m16
all compare
all rest 10m
ana quit
all wait 3s
all sleep 20m
ana start 0s
ana approve g1
ana approve g1
ana read g1
ana link
all wait 3s
ana describe g1
ana2 say g1 m17
ana read g1
all compare
ana2 quit
all wait 3s
all sleep 3h
cai start 0s
cai poll g1 m18
bob start 0s
all wait 3s
bob accept
all compare
all rest 1m
cai quit
all wait 3s
all sleep 72h
ana2 start 0s
ana2 approve g1
ana2 direct cai
ana2 say ana+cai m19
ana2 approve g1
bob start 0s
all compare
