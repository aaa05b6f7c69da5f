# Dee has left and returned while cai was off. Cai fetches dee's first admission and her Leave before her second admission, and
# drops her in between. Dee must introduce herself again.
all network 30ms 0
ana start 0s
ana create g1 lamport
bob start 0s
ana invite g1 bob
all compare
bob quit
cai start 0s
ana invite g1 cai
all compare
all sleep 3h
bob start 0s
dee start 0s
bob invite g1 dee
all compare
dee leave g1
all compare
all sleep 3h
ana start 0s
ana link
all compare
all sleep 3h
cai start 0s
dee start 0s
all compare
all sleep 3h
ana2 start 0s
dee start 0s
ana2 invite g1 dee
all compare
all sleep 3h
cai start 0s
dee start 0s
all compare
