# A mailbox that has a file does not therefore have a message that forwards the file.
all network 200ms 0
ana start 0s
ana create g1 leader
bob start 0s
ana invite g1 bob
box start 0s
ana mailbox g1 stores
cai start 0s
ana invite g1 cai
all wait 1s
all wait 50ms
ana read g1
cai say g1 m1
cai reply m1 m2
cai file g1 m3
ana convene g1
all wait 4s
ana ballot g1
bob ballot g1
cai ballot g1
all wait 4s
ana adjourn g1
all heal
bob file g1 m4
all wait 50ms
cai say g1 m5
all wait 1s
bob leave g1
all sleep 3h
cai start 0s
cai file g1 m6
cai delete m6
all wait 1s
cai forward m3 g1 m7
cai accept
cai delete m5
cai say g1 m8
cai say g1 m9
all wait 4s
cai say g1 m10
cai link
all wait 3ms
dee start 0s
cai invite g1 dee
cai2 direct ana
cai2 say ana+cai m11
cai2 say g1 m12
all wait 4s
bob start 0s
cai invite g1 bob
all wait 50ms
bob read g1
all wait 3ms
all sleep 20m
cai start 0s
