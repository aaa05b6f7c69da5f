# A device that was linked during its owner's removal gets no room key. A member wrote new keys for it without end.
all network 2ms 0
ana start 0s
ana create g1 leader
cai start 0s
ana invite g1 cai
all wait 3s
all compare
cai quit
all wait 3s
all sleep 3h
cai start 0s
cai say g1 m5
cai link
all compare
cai/phone say g1 m6
cai quit
all wait 3s
all sleep 20m
cai start 0s
all compare
all compare
cai quit
all wait 3s
all sleep 3h
ana start 0s
dee start 0s
ana invite g1 dee
all wait 3s
all compare
ana quit
all wait 3s
all sleep 20m
dee start 0s
cai start 0s
all wait 3s
dee leave g1
all compare
dee quit
all wait 3s
all sleep 72h
cai start 0s
cai2 start 0s
all compare
cai quit
all wait 3s
all sleep 72h
cai start 0s
cai2 start 0s
all wait 3s
all compare
cai2 quit
all wait 3s
all sleep 72h
ana start 0s
all wait 4s
all wait 3ms
bob start 0s
ana invite g1 bob
all compare
ana remove g1 cai
ana quit
all wait 3s
all sleep 20m
ana start 0s
all wait 50ms
dee start 0s
ana invite g1 dee
all compare
dee say g1 m15
all compare
ana quit
all wait 3s
all sleep 30h
ana start 0s
cai start 0s
ana invite g1 cai
all wait 3s
all compare
cai quit
all wait 3s
all sleep 20m
cai start 0s
bob start 0s
all wait 3s
cai say g1 m17
all compare
all rest 1m
