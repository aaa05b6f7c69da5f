# A member that leaves and returns passes on the positions that became final as it left.
ana start 0s
ana create g1 lamport
ana say g1 m1
bob start 0s
ana invite g1 bob
all wait 3s
all compare
bob quit
ana start 0s
ana say g1 m2
dee start 0s
ana invite g1 dee
all wait 3s
ana/phone say g1 m3
dee leave g1
all compare
all sleep 30h
bob start 0s
bob start 0s
dee start 0s
bob invite g1 dee
all wait 3s
cai start 0s
cai say g1 m5
dee start 0s
all compare
