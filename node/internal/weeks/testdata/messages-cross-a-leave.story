# Messages cross a member's Leave. The member returns through one who has less, and both show the same.
all network 200ms 0
ana start 0s
ana create g1 lamport
ana poll g1 m1
ana convene g1
all wait 50ms
ana ballot g1
all wait 4s
ana adjourn g1
ana approve g1
cai start 0s
ana invite g1 cai
all wait 3s
ana vote m1
all compare
cai quit
all wait 3s
all sleep 30h
cai start 0s
cai file g1 m2
cai say g1 m3
cai poll g1 m4
dee start 0s
cai invite g1 dee
all compare
dee read g1
cai vote m4
all compare
all rest 1m
dee quit
all wait 3s
all sleep 30h
ana start 0s
ana remove g1 dee
ana say g1 m5
ana accept
dee start 0s
ana invite g1 dee
all compare
ana convene g1
all wait 4s
ana/phone ballot g1
dee/phone ballot g1
all wait 3ms
ana adjourn g1
dee leave g1
all compare
all rest 1m
ana quit
all wait 3s
all sleep 30h
cai start 0s
cai vote m4
cai say g1 m6
dee start 0s
all compare
cai poll g1 m7
cai quit
all wait 3s
all sleep 30h
cai start 0s
cai read g1
cai file g1 m8
dee start 0s
cai invite g1 dee
all wait 3s
cai/phone say g1 m9
dee say g1 m10
cai read g1
all compare
