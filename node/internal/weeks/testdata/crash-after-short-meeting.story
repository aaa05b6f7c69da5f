# A member that crashes just after meeting the voter can still prove its final list.
all network 200ms 0
ana start 0s
ana create g1 lamport
dee start 0s
ana invite g1 dee
all compare
cai start 0s
dee invite g1 cai
all compare
all compare
cai quit
all sleep 30h
ana start 0s
ana link
all compare
ana2 quit
all sleep 3h
dee start 0s
dee name
ana start 0s
all compare
ana crash
dee quit
all sleep 72h
cai start 0s
ana start 0s
all compare
