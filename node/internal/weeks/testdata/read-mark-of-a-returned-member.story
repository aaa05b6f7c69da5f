# Dee has left and returned. Her read mark reaches bob before her second admission does, and must be held back.
all network 200ms 0
ana start 0s
ana create g1 lamport
ana read g1
dee start 0s
ana invite g1 dee
all wait 3s
ana say g1 m1
dee read g1
ana say g1 m2
all compare
dee quit
all wait 3s
all sleep 3h
dee start 0s
dee leave g1
ana start 0s
all wait 3s
all compare
ana quit
all wait 3s
all sleep 72h
ana start 0s
ana video g1 m3
bob start 0s
ana invite g1 bob
all wait 3s
ana delete m3
bob reply m2 m4
all compare
ana crash
all wait 3s
all sleep 20m
ana start 0s
ana say g1 m5
dee start 0s
ana invite g1 dee
all wait 3s
ana read g1
dee say g1 m6
dee quit
all wait 3s
all sleep 20m
bob start 0s
bob say g1 m7
bob file g1 m8
cai start 0s
bob invite g1 cai
all compare
cai quit
all wait 3s
all sleep 30h
bob start 0s
bob read g1
bob say g1 m9
bob link
all wait 3s
all compare
bob2 quit
all wait 3s
all sleep 3h
bob2 start 0s
bob2 say g1 m10
bob start 0s
all wait 3s
bob2 read g1
bob2 say g1 m11
all compare
bob2 crash
all wait 3s
all sleep 30h
bob2 start 0s
bob2 read g1
bob2 read g1
bob2 say g1 m12
ana start 0s
all compare
ana say g1 m13
all compare
bob2 quit
all wait 3s
all sleep 72h
ana start 0s
ana say g1 m14
ana say g1 m15
ana read g1
ana link
all compare
ana read g1
ana quit
all wait 3s
all sleep 30h
dee start 0s
dee say g1 m16
ana2 start 0s
all wait 3s
all compare
ana2 quit
all wait 3s
all sleep 3h
bob2 start 0s
ana start 0s
all wait 3s
ana read g1
ana/phone say g1 m17
all compare
bob2 crash
ana quit
all wait 3s
all sleep 3h
dee start 0s
dee reply m16 m18
dee read g1
bob start 0s
all wait 3s
dee read g1
dee file g1 m19
all compare
